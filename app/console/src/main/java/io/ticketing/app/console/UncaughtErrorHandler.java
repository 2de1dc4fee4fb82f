package io.ticketing.app.console;

import io.ticketing.app.operations.platform.BoundedMap;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs uncaught exceptions and shows them to the operator while the program keeps running. An exception that repeats,
 * for example in every frame, is logged only once in ten seconds, so that it does not push its cause out of the log.
 * This class is thread-safe.
 */
final class UncaughtErrorHandler implements Thread.UncaughtExceptionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(UncaughtErrorHandler.class);

    private static final long QUIET_NANOS = 10_000_000_000L;
    private static final int MAX_REMEMBERED = 100;

    private final LongSupplier nanoTime;
    private final BiConsumer<String, String> reporter;
    private final Map<String, Long> reportedNanos = new BoundedMap<>(MAX_REMEMBERED, false);

    /**
     * Creates the handler.
     *
     * @param reporter receives a one-line summary and the details for copying; it is called on the thread that failed
     */
    UncaughtErrorHandler(LongSupplier nanoTime, BiConsumer<String, String> reporter) {
        this.nanoTime = nanoTime;
        this.reporter = reporter;
    }

    @Override
    public void uncaughtException(Thread thread, Throwable error) {
        // The message is left out, because it may have a number that changes each time.
        if (shouldReport(error.getClass() + Arrays.toString(error.getStackTrace()))) {
            LOG.error("Uncaught exception on thread {}", thread.getName(), error);
            reporter.accept(lineOf(error), "thread " + thread.getName() + "\n" + stackOf(error));
        }
    }

    private synchronized boolean shouldReport(String stack) {
        long now = nanoTime.getAsLong();
        Long before = reportedNanos.get(stack);
        if (before != null && now - before < QUIET_NANOS) {
            return false;
        }
        reportedNanos.put(stack, now);
        return true;
    }

    private static String lineOf(Throwable error) {
        String name = error.getClass().getSimpleName();
        return error.getMessage() == null ? name + "." : name + ", " + error.getMessage() + ".";
    }

    private static String stackOf(Throwable error) {
        StringWriter text = new StringWriter();
        error.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
