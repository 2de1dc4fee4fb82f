package io.ticketing.app.operations.analysis.statistics.blocking;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A possible deadlock: each client waits for the next, and the last waits for the first. Instances are immutable.
 *
 * @param links the edges of the cycle, in order
 */
public record WaitCycle(List<WaitLink> links) {
    /**
     * Returns whether each client holds its key and waits for the next under the same owner id. Otherwise the hold and
     * the wait are only known to share a connection, and may belong to different threads.
     */
    public boolean certain() {
        return IntStream.range(0, links.size())
                .allMatch(each -> links.get(each).grant().owner()
                        == links.get((each + 1) % links.size()).request().owner());
    }

    /**
     * Returns the edge of the cycle whose holder's lease expires first. That expiry breaks the cycle unless a key is
     * released earlier.
     */
    public WaitLink endsSoonest() {
        return links.stream()
                .min(Comparator.comparingLong(link ->
                        link.grant().leaseEndsNanos() - links.getFirst().grant().leaseEndsNanos()))
                .orElseThrow();
    }

    /** Returns a value that identifies the cycle by its grants and waits, regardless of which edge comes first. */
    public List<Long> identity() {
        return links.stream()
                .sorted(Comparator.comparingLong(link -> link.grant().fencingToken()))
                .flatMap(link ->
                        List.of(link.grant().fencingToken(), link.request().sequence()).stream())
                .toList();
    }
}
