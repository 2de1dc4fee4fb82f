package io.ticketing.app.drills.faults.clients;

import java.util.OptionalLong;

/** Compares values of {@link System#nanoTime}, which may overflow. */
final class Instants {
    private Instants() {}

    static long earlier(long oneNanos, long otherNanos) {
        return oneNanos - otherNanos < 0 ? oneNanos : otherNanos;
    }

    static long later(long oneNanos, long otherNanos) {
        return oneNanos - otherNanos > 0 ? oneNanos : otherNanos;
    }

    static OptionalLong later(OptionalLong oneNanos, long otherNanos) {
        return OptionalLong.of(later(oneNanos.orElse(otherNanos), otherNanos));
    }
}
