package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.account.Stay;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.series.Coverage;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells whether the slow holders of a pattern all appeared when its slowdown began, as they do in a deployment. It
 * remembers that beginning while the slowdown lasts, because the harm reaches back only five minutes.
 */
final class Newcomers {
    /** New clients may work for this long before others wait for them. Earlier clients have been there for at least as long. */
    private static final long LEAD_NANOS = 30 * Check.SECOND;

    /** The date of a slowdown may be early by this much. Clients that come later, as after a crash, are not its cause. */
    private static final long LAG_NANOS = 2 * Ledger.SLOT_NANOS;

    private final Map<PatternAccount, Course> courses = new HashMap<>();

    /**
     * The arrival of the slow clients.
     *
     * @param nanos when the first of them asked for a key, from the local monotonic clock
     * @param hasReplacedAll whether all earlier clients have stopped asking
     */
    record Arrival(long nanos, boolean hasReplacedAll) {}

    private record Course(long beganNanos, Optional<Arrival> arrival, long seenNanos) {}

    void forgetEnded(CheckRound now) {
        courses.values().removeIf(course -> !now.isWithin(LEAD_NANOS, course.seenNanos()));
    }

    Optional<Arrival> of(PatternAccount pattern, Set<Client> slow, long sinceNanos, CheckRound now) {
        Course before = courses.getOrDefault(pattern, new Course(sinceNanos, Optional.empty(), now.nanos()));
        Collection<Stay> stays = pattern.stays(now.nanos());
        long firstNanos = stays.stream()
                .filter(stay -> slow.contains(stay.client()))
                .mapToLong(Stay::firstNanos)
                .min()
                .orElse(Long.MAX_VALUE);
        // The first new clients may be replaced in their turn.
        Optional<Arrival> arrival = before.arrival()
                .filter(known -> firstNanos >= known.nanos() - LEAD_NANOS)
                .map(Arrival::nanos)
                .or(() -> Optional.of(firstNanos).filter(nanos -> isArrival(nanos, before.beganNanos(), stays, now)))
                .map(nanos -> new Arrival(nanos, earlier(stays, nanos).allMatch(stay -> stay.isOver(now.nanos()))));
        courses.put(pattern, new Course(before.beganNanos(), arrival, now.nanos()));
        return arrival;
    }

    private static boolean isArrival(long nanos, long beganNanos, Collection<Stay> stays, CheckRound now) {
        if (nanos < beganNanos - LEAD_NANOS || nanos > beganNanos + LAG_NANOS) {
            return false;
        }
        // After an outage or a gap, the same programs can look new. So does each process that makes only one request.
        Coverage coverage = now.tracker().coverage();
        return coverage.observedNanos(nanos - LEAD_NANOS, nanos) >= LEAD_NANOS - Check.SECOND
                && coverage.servedShare(nanos - LEAD_NANOS, nanos) >= 1
                && earlier(stays, nanos)
                        .anyMatch(stay -> stay.lastNanos() - stay.firstNanos() >= LEAD_NANOS
                                && stay.lastNanos() >= nanos - Recurrence.WINDOW_NANOS);
    }

    private static Stream<Stay> earlier(Collection<Stay> stays, long arrivalNanos) {
        return stays.stream().filter(stay -> stay.firstNanos() < arrivalNanos - LEAD_NANOS);
    }
}
