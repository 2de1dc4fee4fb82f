package io.ticketing.app.release;

import io.ticketing.client.ReleaseRequest;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A lock as an operator saw or named it. A release always carries this token, so it cannot hit a later holder.
 *
 * @param key the key that the operator acts on
 * @param keys all keys of the grant, because a set is released as a whole
 * @param fencingToken unsigned
 */
public record SeenLock(Key key, KeySet keys, long fencingToken) {
    /** A lock that is not known to cover other keys. */
    public SeenLock(Key key, long fencingToken) {
        this(key, KeySet.of(key), fencingToken);
    }

    /** The locks on these keys, in their order. A set counts once, and free keys are left out. */
    public static List<SeenLock> allOf(Stream<ObservedKey> keys) {
        return distinct(keys.flatMap(key -> of(key).stream()));
    }

    /** The lock on this key, or empty if nobody holds the key. */
    public static Optional<SeenLock> of(ObservedKey key) {
        return Optional.ofNullable(key.holder())
                .map(holder -> new SeenLock(key.key(), key.grantedKeys(), holder.fencingToken()));
    }

    /** These locks in their order, without those that repeat an earlier grant. */
    public static List<SeenLock> distinct(Stream<SeenLock> locks) {
        Map<ReleaseRequest, SeenLock> byGrant = new LinkedHashMap<>();
        locks.forEachOrdered(lock -> byGrant.putIfAbsent(lock.request(), lock));
        return List.copyOf(byGrant.values());
    }

    /** The holder of the key in this state, or empty if the key is not held with this lock's token. */
    public Optional<ObservedHolder> holderIn(Optional<ObservedKey> state) {
        return state.map(ObservedKey::holder).filter(holder -> holder.fencingToken() == fencingToken);
    }

    /** The keys of the set without {@link #key}. */
    public List<Key> otherKeys() {
        return keys.keys().stream().filter(other -> !other.equals(key)).toList();
    }

    ReleaseRequest request() {
        return new ReleaseRequest(keys, fencingToken);
    }
}
