package io.ticketing.app.operations.analysis;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Tells the readers of some results whether the thread that should renew them hangs. This class is thread-safe. */
final class HangDetector {
    /** Reading a million keys can keep the thread busy for some seconds. After this long, its results are too old. */
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Readers ask every second. In a longer pause the whole process stood still, as in a sleep, so the thread could not work. */
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final LongSupplier nanoTime;
    private long countedUntilNanos;
    private long silentNanos;

    HangDetector(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.countedUntilNanos = nanoTime.getAsLong();
    }

    synchronized void noteResults() {
        countedUntilNanos = nanoTime.getAsLong();
        silentNanos = 0;
    }

    synchronized boolean hangs() {
        long nowNanos = nanoTime.getAsLong();
        silentNanos += Math.min(nowNanos - countedUntilNanos, MAX_PAUSE_NANOS);
        countedUntilNanos = nowNanos;
        return silentNanos > LIMIT_NANOS;
    }
}
