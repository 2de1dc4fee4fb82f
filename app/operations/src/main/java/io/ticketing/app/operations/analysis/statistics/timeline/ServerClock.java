package io.ticketing.app.operations.analysis.statistics.timeline;

import io.ticketing.app.operations.output.export.ClockMapping;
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

    private Optional<WallClockJump> lastJump = Optional.empty();
    private boolean isKnown;
    private ClockMapping last = new ClockMapping(0, 0);

    void accept(ReportedEvent event) {
        long byMillis = event.wallMillis() - wallAt(event.atNanos());
        if (isKnown && Math.abs(byMillis) >= MIN_JUMP_MILLIS) {
            lastJump = Optional.of(new WallClockJump(event.atNanos(), byMillis));
        }
        isKnown = true;
        last = new ClockMapping(event.atNanos(), event.wallMillis());
    }

    /**
     * Returns the server's wall time at this monotonic time, extrapolated from the last event, or 0 before the first
     * event.
     */
    long wallAt(long atNanos) {
        return last.nowWallMillis() == 0 ? 0 : last.wallMillisAt(atNanos);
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
