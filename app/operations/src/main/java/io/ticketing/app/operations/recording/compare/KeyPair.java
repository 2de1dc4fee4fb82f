package io.ticketing.app.operations.recording.compare;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * The state of a key in two recordings at the same offset from their starts. A side is empty if the key did not exist
 * there.
 */
public record KeyPair(Key key, Optional<ReportedKey> first, Optional<ReportedKey> second) {
    /** A way in which the two states can differ. */
    public enum Difference {
        /** The key exists in only one of the recordings. */
        THERE,
        /** The recordings disagree on whether the key is held, expired or free. */
        STATE,
        /** The fencing tokens differ. */
        TOKEN,
        /** The numbers of waiters differ. */
        WAITERS
    }

    public Set<Difference> differences() {
        if (first.isEmpty() || second.isEmpty()) {
            return EnumSet.of(Difference.THERE);
        }
        ReportedKey one = first.get();
        ReportedKey other = second.get();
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

    private static long tokenOf(ReportedKey key) {
        ObservedHolder holder = key.holder();
        return holder == null ? 0 : holder.fencingToken();
    }
}
