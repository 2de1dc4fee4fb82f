package io.ticketing.app.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Which nodes were found to differ, at most once for each two. One that was not acknowledged stays, whatever comes after; an
 * acknowledged one goes when the two agree again. Immutable.
 */
public record Divergences(List<Divergence> all) {
    static final Divergences NONE = new Divergences(List.of());

    /** One that the operator has not seen yet, or empty. */
    public Optional<Divergence> unseen() {
        return all.stream().filter(found -> !found.acknowledged()).findFirst();
    }

    /** Whether this node was found to differ from another one. */
    public boolean concern(int slot) {
        return all.stream().anyMatch(found -> found.concerns(slot));
    }

    Divergences acknowledge() {
        return new Divergences(all.stream().map(Divergence::acknowledge).toList());
    }

    /** After the figures of this node were held against the others. */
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
