package io.ticketing.app.operations.state.session;

import io.ticketing.app.operations.output.export.ClockMapping;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Chooses the wall clock of a service among those of its nodes, of which one may be wrong. */
final class ServiceClock {
    /** Readers keep what they have decoded while the clock stays the same, so it does not follow each small difference. */
    private static final long TOLERANCE_MILLIS = TimeUnit.SECONDS.toMillis(1);

    /** A delay makes the server's clock seem to be behind, so an estimate that is further ahead is the better one. */
    private static final long BETTER_ESTIMATE_MILLIS = 10;

    private ServiceClock() {}

    /** Returns the median. Of two in the middle, it takes the one that is closer to the local clock. */
    static Optional<ClockMapping> medianOf(List<ClockMapping> ofNodes, ClockMapping local) {
        int outer = Math.max(0, ofNodes.size() - 1) / 2;
        return ofNodes.stream()
                .sorted(Comparator.comparingLong(clock -> aheadMillis(clock, local)))
                .skip(outer)
                .limit(ofNodes.size() - 2L * outer)
                .min(Comparator.comparingLong(clock -> Math.abs(aheadMillis(clock, local))));
    }

    static boolean replaces(ClockMapping next, ClockMapping known) {
        long aheadMillis = aheadMillis(next, known);
        return aheadMillis > BETTER_ESTIMATE_MILLIS || aheadMillis < -TOLERANCE_MILLIS;
    }

    private static long aheadMillis(ClockMapping clock, ClockMapping other) {
        return clock.nowWallMillis() - other.wallMillisAt(clock.nowNanos());
    }
}
