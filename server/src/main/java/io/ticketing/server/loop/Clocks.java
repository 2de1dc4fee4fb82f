package io.ticketing.server.loop;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * The clocks of a server, passed in so that tests can be their own.
 *
 * @param nanoTime monotonic, from 0 upward; every deadline is one of its instants
 * @param wall for labels, the dates of certificates and {@link #since2026}; no lease depends on it
 */
public record Clocks(LongSupplier nanoTime, InstantSource wall) {
    /** The machine's clocks; the monotonic one starts at 0 now. */
    public static Clocks system() {
        long origin = System.nanoTime();
        return new Clocks(() -> System.nanoTime() - origin, InstantSource.system());
    }

    /** The time of day, never negative, for numbers that must rise even when all data are lost. */
    public Duration since2026() {
        Duration since = Duration.between(Instant.parse("2026-01-01T00:00:00Z"), wall.instant());
        return since.isNegative() ? Duration.ZERO : since;
    }
}
