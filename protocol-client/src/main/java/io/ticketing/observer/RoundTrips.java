package io.ticketing.observer;

import io.ticketing.observer.proto.Clock;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Measures round trips and estimates the offset of the server's wall clock. It uses the shortest of the last eight
 * round trips, because the error of the offset is up to half the round trip.
 */
final class RoundTrips {
    private static final int KEPT = 8;
    private static final int NANOS_PER_MILLI = 1_000_000;

    private final LongSupplier nanoTime;
    private final InstantSource wall;
    private final Map<Long, Long> sentNanos = new HashMap<>();
    private final ArrayDeque<Signal.RoundTrip> samples = new ArrayDeque<>();
    private long lastId;

    RoundTrips(LongSupplier nanoTime, InstantSource wall) {
        this.nanoTime = nanoTime;
        this.wall = wall;
    }

    long nextPing() {
        if (sentNanos.size() > KEPT) {
            sentNanos.clear();
        }
        lastId++;
        sentNanos.put(lastId, nanoTime.getAsLong());
        return lastId;
    }

    /**
     * Returns the latest round trip together with the best estimate of the offset, or empty if the pong answers no
     * known ping.
     */
    Optional<Signal.RoundTrip> pong(long id, Clock server) {
        Long sent = sentNanos.remove(id);
        if (sent == null) {
            return Optional.empty();
        }
        long tripNanos = nanoTime.getAsLong() - sent;
        long midMillis = wall.millis() - tripNanos / 2 / NANOS_PER_MILLI;
        keep(new Signal.RoundTrip(tripNanos, server.getWallMillis() - midMillis));
        long offset = samples.stream()
                .min(Comparator.comparingLong(Signal.RoundTrip::roundTripNanos))
                .orElseThrow()
                .wallOffsetMillis();
        return Optional.of(new Signal.RoundTrip(tripNanos, offset));
    }

    private void keep(Signal.RoundTrip sample) {
        samples.addLast(sample);
        if (samples.size() > KEPT) {
            samples.removeFirst();
        }
    }
}
