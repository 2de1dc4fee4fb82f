package io.ticketing.app.insight;

import io.ticketing.observer.ObservedHolder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds out which requests are of one party: those that share an owner, a connection or a series of owners, directly or
 * through others. Published clients spread their requests over connections, and take a new owner for each: a random
 * number, of which a counter changes the lower half. Source: {@code docs/wire.md}.
 */
final class Parties {
    private final Map<Trait, Trait> parents = new HashMap<>();
    private final Map<Trait, Set<Long>> owners = new HashMap<>();
    private final Map<Trait, Party> named = new HashMap<>();

    /** What requests of one party may have in common. */
    private sealed interface Trait {
        /** Unsigned. */
        record Owner(long owner) implements Trait {}

        record Connection(long number) implements Trait {}

        record Series(long upperHalf) implements Trait {}
    }

    void join(Wait wait) {
        join(wait.owner(), wait.connection());
    }

    void join(ObservedHolder holder) {
        join(holder.owner(), holder.connection());
    }

    /** A connection that is gone joins nobody, nor do small owners, which somebody chose by hand. */
    private void join(long owner, long connection) {
        Trait ofOwner = new Trait.Owner(owner);
        parents.putIfAbsent(ofOwner, ofOwner);
        if (connection != 0) {
            join(ofOwner, new Trait.Connection(connection));
        }
        long upperHalf = owner >>> Integer.SIZE;
        if (upperHalf != 0) {
            join(ofOwner, new Trait.Series(upperHalf));
        }
    }

    private void join(Trait one, Trait other) {
        parents.putIfAbsent(other, other);
        parents.put(root(one), root(other));
    }

    private Trait root(Trait trait) {
        Trait at = trait;
        while (true) {
            Trait parent = parents.getOrDefault(at, at);
            if (parent.equals(at)) {
                return at;
            }
            Trait above = parents.getOrDefault(parent, parent);
            parents.put(at, above);
            at = above;
        }
    }

    /** After all have joined: counts the owners of each. */
    void count() {
        for (Trait trait : Set.copyOf(parents.keySet())) {
            if (trait instanceof Trait.Owner(long owner)) {
                owners.computeIfAbsent(root(trait), _ -> new HashSet<>()).add(owner);
            }
        }
    }

    Party of(Wait wait) {
        return of(wait.owner(), wait.connection(), wait.address());
    }

    Party of(ObservedHolder holder) {
        return of(holder.owner(), holder.connection(), holder.address());
    }

    private Party of(long owner, long connection, String address) {
        Trait root = root(new Trait.Owner(owner));
        return named.computeIfAbsent(
                root,
                of -> new Party(
                        named.size(),
                        address,
                        connection,
                        owner,
                        owners.getOrDefault(of, Set.of()).size()));
    }
}
