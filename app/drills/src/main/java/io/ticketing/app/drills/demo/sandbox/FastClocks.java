package io.ticketing.app.drills.demo.sandbox;

import io.ticketing.server.loop.Clocks;
import java.time.Duration;
import java.time.Instant;

/**
 * The clocks of a server that starts in the past. They stand still until they are set forward, and once they have
 * caught up with the present they run with the machine's clocks. One thread sets them, and any thread may read them.
 */
final class FastClocks {
    private static final long CAUGHT_UP = Long.MAX_VALUE;

    private final long originNanos;
    private final Instant origin;
    private volatile long setNanos;

    /** Creates clocks that show the instant which was this long ago. The monotonic clock starts at 0. */
    FastClocks(Duration ago) {
        originNanos = System.nanoTime() - ago.toNanos();
        origin = Instant.now().minus(ago);
    }

    Clocks clocks() {
        return new Clocks(() -> Math.min(setNanos, presentNanos()), this::wallTime);
    }

    private Instant wallTime() {
        long nanos = setNanos;
        return nanos == CAUGHT_UP ? Instant.now() : origin.plusNanos(nanos);
    }

    /** Returns what the monotonic clock would show now if it had caught up. */
    long presentNanos() {
        return System.nanoTime() - originNanos;
    }

    /** Sets the clocks forward to this instant. An earlier instant has no effect. */
    void advanceTo(long nanos) {
        setNanos = Math.max(setNanos, nanos);
    }

    void catchUp() {
        setNanos = CAUGHT_UP;
    }
}
