package io.ticketing.app.operations.analysis.ledger;

import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Steady traffic that has stopped or multiplied. Instances are immutable.
 *
 * @param sinceNanos when the traffic changed, from the local monotonic clock
 * @param usualPerSecond the rate of requests before then
 */
public record TrafficChange(boolean hasStopped, long sinceNanos, double usualPerSecond) {
    /** A shorter change may be a burst, or the restart of a client. */
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(25);

    private static final long STEADY_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final double STEADY_SHARE = 0.8;

    /** Thinner traffic varies by chance, so its stop is ignored, and its rise is compared with this rate. */
    private static final double MIN_PER_SECOND = 1;

    /** A smaller rise is within the ordinary swings of a load. */
    private static final int FACTOR = 5;

    /** Returns the change that began about 25 seconds ago, if there was one. */
    public static Optional<TrafficChange> find(Ledger ledger, long nowNanos) {
        long sinceNanos = Ledger.slotOf(nowNanos - LASTING_NANOS);
        // Light traffic has neither stopped nor multiplied, whatever came before it.
        if (!isSilent(recent(ledger, nowNanos)) && !isMultipleOf(MIN_PER_SECOND, ledger, nowNanos)) {
            return Optional.empty();
        }
        var before = new TreeMap<>(
                ledger.slotsSince(nowNanos - TimeWindow.FIVE_MINUTES.nanos()).headMap(sinceNanos));
        before.values().removeIf(TrafficChange::isSilent);
        if (before.isEmpty() || ledger.observedNanos(sinceNanos, nowNanos) < LASTING_NANOS) {
            return Optional.empty();
        }
        long busyNanos =
                before.values().stream().filter(slot -> slot.requests() > 0).count() * Ledger.SLOT_NANOS;
        if (busyNanos
                < Math.max((double) STEADY_NANOS, STEADY_SHARE * ledger.observedNanos(before.firstKey(), sinceNanos))) {
            return Optional.empty();
        }
        long[] requests =
                before.values().stream().mapToLong(Tally::requests).sorted().toArray();
        double usualPerSecond = perSecond(requests[requests.length / 2]);
        return Stream.of(true, false)
                .map(hasStopped -> new TrafficChange(hasStopped, sinceNanos, usualPerSecond))
                .filter(change -> change.lasts(ledger, nowNanos))
                .findFirst();
    }

    private static boolean isSilent(Tally sums) {
        return sums.requests() == 0 && sums.unexpected().waitedNanos() <= 0;
    }

    private static double perSecond(long ofSlot) {
        return ofSlot / (double) TimeUnit.NANOSECONDS.toSeconds(Ledger.SLOT_NANOS);
    }

    /** Returns whether the traffic still differs from what it was before this change. */
    public boolean lasts(Ledger ledger, long nowNanos) {
        return hasStopped
                ? usualPerSecond >= MIN_PER_SECOND && isSilent(recent(ledger, nowNanos))
                : isMultipleOf(usualPerSecond, ledger, nowNanos);
    }

    private static boolean isMultipleOf(double usualPerSecond, Ledger ledger, long nowNanos) {
        long multiplied = ledger.slotsSince(nowNanos - LASTING_NANOS).values().stream()
                .filter(slot -> perSecond(slot.requests()) >= FACTOR * Math.max(MIN_PER_SECOND, usualPerSecond))
                .count();
        return multiplied * Ledger.SLOT_NANOS >= LASTING_NANOS;
    }

    /** Returns the sums of the period by which a change is judged. */
    public static Tally recent(Ledger ledger, long nowNanos) {
        return ledger.since(nowNanos - LASTING_NANOS, nowNanos);
    }
}
