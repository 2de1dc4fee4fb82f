package io.ticketing.app.operations.state;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.Set;

/**
 * Tells which keys have a longest wait that may be older than is known. Its request was queued right after the server
 * or the leader had started, and nobody saw who waited before. The server's history may know. This class is immutable.
 */
public final class UndatedWaits {
    static final UndatedWaits NONE = of(new Tenure("", NodeState.NO_SLOT, 0, 0, 0), Set.of());

    private final Tenure tenure;
    private final Optional<Set<Key>> keys;
    private final boolean followsOutage;

    private UndatedWaits(Tenure tenure, Optional<Set<Key>> keys, boolean followsOutage) {
        this.tenure = tenure;
        this.keys = keys;
        this.followsOutage = followsOutage;
    }

    /** The earlier queues were observed, but not the longest waiters of these keys. */
    static UndatedWaits of(Tenure tenure, Set<Key> keys) {
        return new UndatedWaits(tenure, Optional.of(keys), true);
    }

    /** The earlier queues, if there were any, were not observed. */
    static UndatedWaits ofAllKeys(Tenure tenure, boolean followsOutage) {
        return new UndatedWaits(tenure, Optional.empty(), followsOutage);
    }

    boolean isOfAllKeys() {
        return keys.isEmpty();
    }

    /** Returns whether the key's longest wait may be older than the key says. */
    public boolean includes(ReportedKey key) {
        long sinceNanos = key.oldestWaiterSinceNanos();
        return key.waiters() > 0
                && tenure.allowsReturnAt(sinceNanos)
                && keys.map(some -> some.contains(key.key())).orElseGet(() -> tenure.mayHaveBegunAt(sinceNanos));
    }

    /** Returns whether users should be told so. They are not told if this may just as well be the server's first start. */
    public boolean isLowerBound(ReportedKey key) {
        ObservedHolder holder = key.holder();
        return includes(key) && (followsOutage || (holder != null && !tenure.mayHaveBegunAt(holder.grantedNanos())));
    }
}
