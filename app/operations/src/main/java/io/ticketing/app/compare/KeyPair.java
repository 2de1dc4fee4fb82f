package io.ticketing.app.compare;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** A key at the same distance from the beginnings of two recordings; empty where it was not there. */
public record KeyPair(Key key, Optional<ObservedKey> first, Optional<ObservedKey> second) {
    /** What may differ. */
    public enum Difference {
        /** It was there in one of them alone. */
        THERE,
        /** Held, expired or free. */
        STATE,
        /** Held with another fencing token. */
        TOKEN,
        /** More or fewer waited. */
        WAITERS
    }

    /** In what they differ. */
    public Set<Difference> differences() {
        if (first.isEmpty() || second.isEmpty()) {
            return EnumSet.of(Difference.THERE);
        }
        ObservedKey one = first.get();
        ObservedKey other = second.get();
        Set<Difference> found = EnumSet.noneOf(Difference.class);
        if (one.holding() != other.holding()) {
            found.add(Difference.STATE);
        }
        if (tokenOf(one) != tokenOf(other)) {
            found.add(Difference.TOKEN);
        }
        if (one.waiters() != other.waiters()) {
            found.add(Difference.WAITERS);
        }
        return found;
    }

    private static long tokenOf(ObservedKey key) {
        ObservedHolder holder = key.holder();
        return holder == null ? 0 : holder.fencingToken();
    }
}
