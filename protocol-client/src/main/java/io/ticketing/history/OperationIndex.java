package io.ticketing.history;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Indexes the operations of a client history by key, by token and by outcome. */
final class OperationIndex {
    private final List<RecordedGrant> grants = new ArrayList<>();
    private final Map<Long, List<Operation>> releasesByToken = new HashMap<>();
    private final Map<Key, List<Operation>> acquiresByKey = new HashMap<>();
    private final List<Operation> timedOut = new ArrayList<>();

    OperationIndex(Collection<Operation> operations) {
        operations.forEach(this::sort);
        operations.stream()
                .filter(operation -> operation.outcome() instanceof Outcome.Granted)
                .map(this::grantOf)
                .forEach(grants::add);
    }

    private void sort(Operation operation) {
        if (operation.request() instanceof Request.Release release) {
            at(releasesByToken, release.fencingToken()).add(operation);
        } else {
            Request.Acquire acquire = (Request.Acquire) operation.request();
            acquire.keys().keys().forEach(key -> at(acquiresByKey, key).add(operation));
            if (operation.outcome() instanceof Outcome.TimedOut) {
                timedOut.add(operation);
            }
        }
    }

    private static <K> List<Operation> at(Map<K, List<Operation>> lists, K key) {
        return lists.computeIfAbsent(key, ignored -> new ArrayList<>());
    }

    private RecordedGrant grantOf(Operation acquire) {
        long token = ((Outcome.Granted) acquire.outcome()).fencingToken();
        KeySet keys = acquire.request().keys();
        return new RecordedGrant(
                acquire, releases(token, keys, Outcome.Released.class), releases(token, keys, Outcome.Unknown.class));
    }

    /** Returns the releases that have this token, exactly these keys, and this kind of outcome. */
    List<Operation> releases(long token, KeySet keys, Class<? extends Outcome> outcome) {
        return releasesByToken.getOrDefault(token, List.of()).stream()
                .filter(release -> outcome.isInstance(release.outcome()))
                .filter(release -> release.request().keys().equals(keys))
                .toList();
    }

    List<RecordedGrant> grants() {
        return grants;
    }

    Map<Long, List<Operation>> releasesByToken() {
        return releasesByToken;
    }

    List<Operation> timedOut() {
        return timedOut;
    }

    /** Returns all acquires that include this key. */
    List<Operation> acquiresOf(Key key) {
        return acquiresByKey.getOrDefault(key, List.of());
    }
}
