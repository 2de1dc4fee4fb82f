package io.ticketing.app.drills.plans;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Spreads stalls over the work from a grant to its release. */
final class Moments {
    /** A signal takes some milliseconds to arrive, so closer moments would hit the same spot. */
    private static final Duration MIN_DISTANCE = Duration.ofMillis(5);

    private Moments() {}

    /**
     * Returns the middles of equal parts of the work, as shares from 0 to 1. The last part comes first, because the write
     * usually ends the work. Each further one is as far from the earlier ones as possible, because time may run out.
     */
    static List<Double> across(Duration work, int wanted) {
        int parts = Math.clamp(roomIn(work), 1, wanted);
        List<Integer> order = new ArrayList<>(List.of(parts - 1));
        while (order.size() < parts) {
            order.add(IntStream.range(0, parts)
                    .boxed()
                    .max(Comparator.comparingInt(part -> distance(part, order)))
                    .orElseThrow());
        }
        return order.stream().map(part -> (part + 0.5) / parts).toList();
    }

    /** Returns how many moments of the work a stall can tell apart. */
    static long roomIn(Duration work) {
        return work.dividedBy(MIN_DISTANCE);
    }

    private static int distance(int part, List<Integer> others) {
        return others.stream().mapToInt(other -> Math.abs(part - other)).min().orElseThrow();
    }
}
