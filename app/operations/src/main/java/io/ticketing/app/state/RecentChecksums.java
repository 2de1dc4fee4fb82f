package io.ticketing.app.state;

import io.ticketing.observer.proto.NodeFigures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The checksums that the nodes named lately, by applied index. Figures of two nodes seldom come at the same index, but each
 * node passes the places of the others. On the state thread only.
 */
final class RecentChecksums {
    private static final int KEPT = 256;

    private final Map<Integer, Map<Long, Long>> bySlot = new HashMap<>();

    /**
     * What the comparison of one node's newest figures with the others tells.
     *
     * @param differing those that it does not agree with
     * @param agreeing the slots that it agrees with
     */
    record ChecksumMatch(List<Divergence> differing, Set<Integer> agreeing) {}

    /** A node was started anew, or is another one. */
    void forget(int slot) {
        bySlot.remove(slot);
    }

    /** Notes what this node says of its state, and holds it against the others. */
    ChecksumMatch note(int slot, NodeFigures figures) {
        long index = figures.getAppliedIndex();
        long checksum = figures.getStateChecksum();
        bySlot.computeIfAbsent(slot, _ -> new BoundedMap<>(KEPT, false)).put(index, checksum);
        List<Divergence> differing = new ArrayList<>();
        Set<Integer> agreeing = new HashSet<>();
        bySlot.forEach((other, checksums) -> {
            Long there = other == slot ? null : checksums.get(index);
            if (there != null && there == checksum) {
                agreeing.add(other);
            } else if (there != null) {
                differing.add(between(slot, checksum, other, there, index));
            }
        });
        return new ChecksumMatch(differing, agreeing);
    }

    private static Divergence between(int slot, long checksum, int other, long there, long index) {
        return slot < other
                ? new Divergence(slot, other, index, checksum, there, false)
                : new Divergence(other, slot, index, there, checksum, false);
    }
}
