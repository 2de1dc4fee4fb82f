package io.ticketing.server.net;

import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * A logger that unauthenticated peers cannot flood. It logs a few lines per second, and later one line with the number
 * of suppressed lines. This class is not thread-safe.
 */
public final class RateLimitedLog {
    private static final int MAX_LINES_PER_SECOND = 10;
    private static final long SECOND_NANOS = 1_000_000_000L;

    private final Logger log;
    private final LongSupplier nanoTime;
    private long secondStartNanos;
    private int linesThisSecond;
    private long leftOut;

    public RateLimitedLog(Logger log, LongSupplier nanoTime) {
        this.log = log;
        this.nanoTime = nanoTime;
        this.secondStartNanos = nanoTime.getAsLong();
    }

    /** Logs a line unless the limit for the current second has been reached. */
    public void line(String format, Object... arguments) {
        startSecondIfDue();
        if (linesThisSecond >= MAX_LINES_PER_SECOND) {
            leftOut++;
            return;
        }
        linesThisSecond++;
        log.info(format, arguments);
    }

    private void startSecondIfDue() {
        long nowNanos = nanoTime.getAsLong();
        if (nowNanos - secondStartNanos < SECOND_NANOS) {
            return;
        }
        secondStartNanos = nowNanos;
        linesThisSecond = 0;
        if (leftOut > 0) {
            log.info("{} similar lines were suppressed", leftOut);
            leftOut = 0;
        }
    }
}
