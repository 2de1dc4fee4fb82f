package io.ticketing.app.insight.blocking;

import java.util.Comparator;
import java.util.List;

/**
 * Each waits for the next, and the last for the first. Immutable.
 *
 * @param links in order
 * @param certain whether in each party the owner that holds is the one that waits; otherwise it is known only that they
 *     share a connection
 * @param foundNanos local monotonic instant since which these very grants and waits are known to form it
 */
public record WaitCycle(List<WaitLink> links, boolean certain, long foundNanos) {
    /** The grant whose lease ends the cycle soonest, if nobody releases before. */
    public WaitLink endsSoonest() {
        return links.stream()
                .min(Comparator.comparingLong(
                        link -> link.leaseEndsNanos() - links.getFirst().leaseEndsNanos()))
                .orElseThrow();
    }

    /** Which grants and waits it is made of, wherever one begins. */
    public List<Long> identity() {
        return links.stream()
                .sorted(Comparator.comparingLong(WaitLink::fencingToken))
                .flatMap(link -> List.of(link.fencingToken(), link.request().sequence()).stream())
                .toList();
    }
}
