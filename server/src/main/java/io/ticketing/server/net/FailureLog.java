package io.ticketing.server.net;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Logs the failures of one repeated task, each with its stack, but at most one in ten minutes. This class is not
 * thread-safe.
 */
public final class FailureLog {
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final Logger log;
    private final LongSupplier nanoTime;
    private final String consequence;
    private long quietUntilNanos;
    private long leftOut;

    /** Creates a log whose lines say this about each failure. */
    public FailureLog(Logger log, LongSupplier nanoTime, String consequence) {
        this.log = log;
        this.nanoTime = nanoTime;
        this.consequence = consequence;
        this.quietUntilNanos = nanoTime.getAsLong();
    }

    public void report(Throwable failure) {
        long nowNanos = nanoTime.getAsLong();
        if (nowNanos - quietUntilNanos < 0) {
            leftOut++;
            return;
        }
        log.warn("{}{}", consequence, leftOut == 0 ? "" : " It has happened " + leftOut + " more times.", failure);
        quietUntilNanos = nowNanos + QUIET_NANOS;
        leftOut = 0;
    }
}
