package io.ticketing.app.operations.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The pairs of nodes that are known to have different states at the same log index. A pair is removed only after the
 * operator has acknowledged the warning and the two nodes agree again. This record is immutable.
 */
public record Divergences(List<Divergence> all) {
    static final Divergences NONE = new Divergences(List.of());

    /** Returns a pair of differing nodes whose warning the operator has not acknowledged yet, if there is one. */
    public Optional<Divergence> firstUnacknowledged() {
        return all.stream().filter(found -> !found.acknowledged()).findFirst();
    }

    /** Returns whether the state of the node with this index in the cluster differs from that of any other node. */
    public boolean concern(int slot) {
        return all.stream().anyMatch(found -> found.concerns(slot));
    }

    Divergences acknowledge() {
        return new Divergences(all.stream().map(Divergence::acknowledge).toList());
    }

    /**
     * Returns the pairs of differing nodes after the state checksum of the node with index {@code slot} has been
     * compared with those of the other nodes.
     */
    Divergences after(int slot, RecentChecksums.ChecksumMatch verdict) {
        if (all.isEmpty() && verdict.differing().isEmpty()) {
            return this;
        }
        List<Divergence> next = new ArrayList<>(all);
        next.removeIf(found ->
                found.acknowledged() && verdict.agreeing().stream().anyMatch(other -> found.isBetween(slot, other)));
        verdict.differing().stream()
                .filter(fresh -> next.stream().noneMatch(found -> found.isBetween(fresh.one(), fresh.other())))
                .toList()
                .forEach(next::add);
        return new Divergences(List.copyOf(next));
    }
}
