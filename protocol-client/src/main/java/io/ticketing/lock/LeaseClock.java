package io.ticketing.lock;

import java.util.concurrent.TimeUnit;

/**
 * A clock that never goes back and that also counts the time in which the machine is suspended. The monotonic clock stops then, while
 * leases go on at the server, so this clock adds every forward jump of the time of day. Somebody who sets the time of day forward
 * causes such a jump too; leases then seem to end early, which is the safe mistake. Safe for any thread.
 */
final class LeaseClock {
    /** Smaller differences come from the resolution of the two clocks. */
    private static final long MIN_JUMP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Scheduler scheduler;
    private long lastMonotonicNanos;
    private long lastWallMillis;
    private long suspendedNanos;

    LeaseClock(Scheduler scheduler) {
        this.scheduler = scheduler;
        this.lastMonotonicNanos = scheduler.nanoTime();
        this.lastWallMillis = scheduler.currentTimeMillis();
    }

    synchronized long nanoTime() {
        // The monotonic clock is read on both sides, so that a pause between the readings does not look like a jump.
        long before = scheduler.nanoTime();
        long wallMillis = scheduler.currentTimeMillis();
        long after = scheduler.nanoTime();
        long jumpNanos = TimeUnit.MILLISECONDS.toNanos(wallMillis - lastWallMillis) - (after - lastMonotonicNanos);
        if (jumpNanos > MIN_JUMP_NANOS) {
            suspendedNanos += jumpNanos;
        }
        lastMonotonicNanos = before;
        lastWallMillis = wallMillis;
        return after + suspendedNanos;
    }
}
