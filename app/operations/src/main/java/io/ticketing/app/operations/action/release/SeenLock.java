package io.ticketing.app.operations.action.release;

import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.KeyText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A lock as an operator saw or specified it. The release always carries this fencing token, so it cannot affect a later
 * holder.
 *
 * @param key the key that the operator acts on
 * @param keys all keys of the grant, because keys that were acquired together are released together
 * @param fencingToken the grant's token, unsigned
 * @param holder the holder's address, for the audit file; empty if it is unknown
 */
public record SeenLock(Key key, KeySet keys, long fencingToken, String holder) {
    private static final int MAX_NAMED = 5;

    /** Creates a lock whose holder is unknown. */
    public SeenLock(Key key, KeySet keys, long fencingToken) {
        this(key, keys, fencingToken, "");
    }

    /** Creates a lock that is not known to cover other keys. */
    public SeenLock(Key key, long fencingToken) {
        this(key, KeySet.of(key), fencingToken);
    }

    /**
     * Returns the locks on these keys, in order. A lock that covers several keys appears once, and free keys are
     * skipped.
     */
    public static List<SeenLock> allOf(Stream<ReportedKey> keys) {
        return distinct(keys.flatMap(key -> of(key).stream()));
    }

    /** Returns the lock on this key, or empty if the key has no holder. */
    public static Optional<SeenLock> of(ReportedKey key) {
        return Optional.ofNullable(key.holder())
                .map(holder -> new SeenLock(key.key(), key.grantedKeys(), holder.fencingToken(), holder.address()));
    }

    /** Returns these locks in order, keeping only the first for each grant. */
    public static List<SeenLock> distinct(Stream<SeenLock> locks) {
        Map<ReleaseRequest, SeenLock> byGrant = new LinkedHashMap<>();
        locks.forEachOrdered(lock -> byGrant.putIfAbsent(lock.request(), lock));
        return List.copyOf(byGrant.values());
    }

    /** Returns the escaped keys of the first few locks, for a message. */
    public static String firstKeysOf(List<SeenLock> locks) {
        return locks.stream()
                .limit(MAX_NAMED)
                .map(lock -> KeyText.escaped(lock.key()))
                .collect(Collectors.joining(", ", "", locks.size() > MAX_NAMED ? ", ..." : ""));
    }

    /** Returns the key's holder in this state, or empty if the key is not held with this lock's fencing token. */
    public Optional<ObservedHolder> holderIn(Optional<ReportedKey> state) {
        return state.map(ReportedKey::holder).filter(holder -> holder.fencingToken() == fencingToken);
    }

    /** Returns the keys other than {@link #key} that the same lock covers. */
    public List<Key> otherKeys() {
        return keys.keys().stream().filter(other -> !other.equals(key)).toList();
    }

    /** Returns whether this console holds the lock. */
    public boolean isOursIn(ConsoleState state) {
        return state.holds(key, fencingToken);
    }

    ReleaseRequest request() {
        return new ReleaseRequest(keys, fencingToken);
    }
}
