package io.ticketing.server.metrics;

import java.util.function.LongSupplier;

/** The metrics of the log. Like those of the JVM, they belong to the process. This class is thread-safe. */
public final class LogMetrics {
    private static volatile LongSupplier droppedLines = () -> 0;

    private LogMetrics() {}

    /** Sets the source of the number of dropped lines. It is called on any thread, and must not block. */
    public static void readDroppedLinesFrom(LongSupplier source) {
        droppedLines = source;
    }

    static void addTo(MetricsBuilder out) {
        out.counter(
                "ticketing_log_lines_dropped",
                "Lines of the log that were dropped, because standard error or standard output did not take them.",
                droppedLines.getAsLong());
    }
}
