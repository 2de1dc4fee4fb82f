package io.ticketing.app.operations.analysis.statistics.timeline;

import io.ticketing.observer.ReportedEvent;
import java.util.Optional;

/**
 * Maps the local monotonic clock to the server's wall clock, using the timestamps of events. This class is not
 * thread-safe.
 */
final class ServerClock {
    /**
     * The smallest difference that counts as a clock jump. The offset between the clocks is measured over the network,
     * and can be wrong by seconds on an overloaded machine.
     */
    static final long MIN_JUMP_MILLIS = 60_000;

    private static final long NANOS_PER_MILLI = 1_000_000L;

    private Optional<WallClockJump> lastJump = Optional.empty();
    private boolean isKnown;
    private long nanos;
    private long wallMillis;

    void accept(ReportedEvent event) {
        long byMillis = event.wallMillis() - wallAt(event.atNanos());
        if (isKnown && Math.abs(byMillis) >= MIN_JUMP_MILLIS) {
            lastJump = Optional.of(new WallClockJump(event.atNanos(), byMillis));
        }
        isKnown = true;
        nanos = event.atNanos();
        wallMillis = event.wallMillis();
    }

    /**
     * Returns the server's wall time at this monotonic time, extrapolated from the last event, or 0 before the first
     * event.
     */
    long wallAt(long atNanos) {
        return wallMillis == 0 ? 0 : wallMillis + (atNanos - nanos) / NANOS_PER_MILLI;
    }

    Optional<WallClockJump> lastJump() {
        return lastJump;
    }

    /** Resets jump detection, because later events carry the clock of another machine. */
    void reset() {
        isKnown = false;
        lastJump = Optional.empty();
    }
}
