package io.ticketing.server.loop;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * The clocks of a server. They are injected so that tests can control time.
 *
 * @param nanoTime a monotonic clock that is never negative; all deadlines use it
 * @param wall the wall clock, for timestamps, certificate dates and {@link #since2026}; no lease depends on it
 */
public record Clocks(LongSupplier nanoTime, InstantSource wall) {
    /** Returns the system clocks. The monotonic clock starts at 0. */
    public static Clocks system() {
        long origin = System.nanoTime();
        return new Clocks(() -> System.nanoTime() - origin, InstantSource.system());
    }

    /**
     * Returns the wall-clock time since the start of 2026, or zero before then. It seeds numbers that must keep
     * increasing even if all data is lost.
     */
    public Duration since2026() {
        Duration since = Duration.between(Instant.parse("2026-01-01T00:00:00Z"), wall.instant());
        return since.isNegative() ? Duration.ZERO : since;
    }
}
