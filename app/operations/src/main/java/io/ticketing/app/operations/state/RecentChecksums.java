package io.ticketing.app.operations.state;

import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.proto.NodeFigures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps each node's recent state checksums by applied index. Two nodes rarely report the same index at the same time,
 * so each report is compared with the recent reports of the other nodes. Use it only on the state thread.
 */
final class RecentChecksums {
    private static final int KEPT = 256;

    private final Map<Integer, Map<Long, Long>> bySlot = new HashMap<>();

    /**
     * The result of comparing one node's newest state checksum with those of the other nodes.
     *
     * @param differing an entry for each node that has another checksum at the same log index
     * @param agreeing the cluster indexes of the nodes that have the same checksum
     */
    record ChecksumMatch(List<Divergence> differing, Set<Integer> agreeing) {}

    /** Forgets the checksums of a node that has restarted or been replaced. */
    void forget(int slot) {
        bySlot.remove(slot);
    }

    /** Stores this node's checksum, and compares it with the checksums of the other nodes. */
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
