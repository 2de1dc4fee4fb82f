package io.ticketing.app.insight;

import java.util.HashMap;
import java.util.Map;

/**
 * Finds out which requests are of one party: those that share an owner, a connection or a series of owners, directly or
 * through others. Published clients spread their requests over connections, and take a new owner for each: a random
 * number, of which a counter changes the lower half. Source: {@code docs/wire.md}.
 */
final class Parties {
    private final Map<Trait, Trait> parents = new HashMap<>();
    private final Map<Trait, Integer> owners = new HashMap<>();
    private final Map<Trait, Party> named = new HashMap<>();

    /** What requests of one party may have in common. */
    private sealed interface Trait {
        /** Unsigned. */
        record Owner(long owner) implements Trait {}

        record Connection(long number) implements Trait {}

        record Series(long upperHalf) implements Trait {}
    }

    /** A connection that is gone joins nobody, nor do small owners, which somebody chose by hand. */
    void join(long owner, long connection) {
        Trait ofOwner = new Trait.Owner(owner);
        if (parents.putIfAbsent(ofOwner, ofOwner) == null) {
            owners.put(ofOwner, 1);
        }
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
        Trait from = root(one);
        Trait into = root(other);
        if (!from.equals(into)) {
            parents.put(from, into);
            owners.merge(into, owners.getOrDefault(from, 0), Integer::sum);
        }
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

    /** After all have joined. */
    Party of(long owner, long connection, String address) {
        Trait root = root(new Trait.Owner(owner));
        return named.computeIfAbsent(
                root, of -> new Party(named.size(), address, connection, owner, owners.getOrDefault(of, 0)));
    }
}
