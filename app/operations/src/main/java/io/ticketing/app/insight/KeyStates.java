package io.ticketing.app.insight;

import io.ticketing.app.state.Changes;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The keys as the state shows them, and those of them that somebody waits for. */
final class KeyStates {
    private final Map<Key, ObservedKey> all = new HashMap<>();
    private final Map<Key, ObservedKey> contended = new HashMap<>();
    private boolean isRead;
    private int waiters;

    void apply(Changes changes) {
        if (changes.replaceAll()) {
            clear();
            isRead = !changes.newServer();
        }
        changes.keys().forEach(this::put);
        changes.gone().forEach(this::remove);
    }

    private void put(ObservedKey state) {
        remove(state.key());
        all.put(state.key(), state);
        if (state.waiters() > 0) {
            contended.put(state.key(), state);
            waiters += state.waiters();
        }
    }

    private void remove(Key key) {
        all.remove(key);
        ObservedKey before = contended.remove(key);
        waiters -= before == null ? 0 : before.waiters();
    }

    /** Whether there was a snapshot, so that a key that is missing here is one that the server does not have. */
    boolean isRead() {
        return isRead;
    }

    @Nullable
    ObservedKey find(Key key) {
        return all.get(key);
    }

    int waitersOf(Key key) {
        ObservedKey state = contended.get(key);
        return state == null ? 0 : state.waiters();
    }

    boolean isHeldWith(Key key, long fencingToken) {
        ObservedKey state = all.get(key);
        var holder = state == null ? null : state.holder();
        return holder != null && holder.fencingToken() == fencingToken;
    }

    void forEachContended(Consumer<ObservedKey> visitor) {
        contended.values().forEach(visitor);
    }

    /** Places in the queues of all keys. */
    int waiters() {
        return waiters;
    }

    int size() {
        return all.size();
    }

    void clear() {
        all.clear();
        contended.clear();
        waiters = 0;
        isRead = false;
    }
}
