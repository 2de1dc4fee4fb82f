package io.ticketing.app.operations.state;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells which keys have a longest wait that may be older than is known. Its request was queued right after the server
 * or the leader had started, and nobody saw who waited before. The server's history may know. This class is immutable.
 */
public final class UndatedWaits {
    public static final UndatedWaits NONE = of(new Tenure("", NodeState.NO_SLOT, 0, 0, 0, 0), Set.of());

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
        return key.waiters() > 0 && includes(some -> some.contains(key.key()), key.oldestWaiterSinceNanos());
    }

    private boolean includes(Predicate<Set<Key>> isAmong, long sinceNanos) {
        return tenure.allowsReturnAt(sinceNanos)
                && keys.map(isAmong::test).orElseGet(() -> tenure.mayHaveBegunAt(sinceNanos));
    }

    /** Returns whether users should be told so. They are not told if this may just as well be the server's first start. */
    public boolean isLowerBound(ReportedKey key) {
        return followsOutage && includes(key);
    }

    /** Returns the same for one wait in progress, which asks for these keys and is known since this instant. */
    public boolean isLowerBound(List<Key> wanted, long sinceNanos) {
        return followsOutage && includes(some -> wanted.stream().anyMatch(some::contains), sinceNanos);
    }

    /** Returns the same for a wait whose keys are not known, such as the longest of a host. */
    public boolean isLowerBound(long sinceNanos) {
        return followsOutage && includes(some -> !some.isEmpty(), sinceNanos);
    }

    /** Notes whether one of these locks is older than the tenure, which proves that there was an outage. */
    UndatedWaits afterSeeing(Stream<ReportedKey> contended) {
        return !followsOutage && contended.anyMatch(this::isInherited) ? new UndatedWaits(tenure, keys, true) : this;
    }

    private boolean isInherited(ReportedKey key) {
        ObservedHolder holder = key.holder();
        return holder != null && !tenure.mayHaveBegunAt(holder.grantedNanos());
    }
}
