package io.ticketing.app.operations.state;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A local copy of a server's keys, which is kept up to date from {@link Changes}. This class is not thread-safe. */
public final class KeyMirror {
    private StatesByKey all = new StatesByKey(0);
    private final Map<Key, ReportedKey> contended = new HashMap<>();
    private boolean isRead;

    public void apply(Changes changes) {
        if (changes.replaceAll()) {
            all = new StatesByKey(changes.keys().size());
            contended.clear();
            isRead = !changes.newServer();
        }
        for (ReportedKey state : changes.keys()) {
            all.set(state);
            if (state.waiters() > 0) {
                contended.put(state.key(), state);
            } else {
                contended.remove(state.key());
            }
        }
        changes.gone().forEach(all::delete);
        changes.gone().forEach(contended::remove);
    }

    /**
     * Returns whether a snapshot has been received. Only then does a missing key mean that the server does not have the
     * key.
     */
    public boolean isRead() {
        return isRead;
    }

    /** Returns the changes that turn any other mirror into a copy of this one. */
    public Changes asChanges() {
        return new Changes(true, !isRead, List.copyOf(all.values()), List.of(), List.of(), 0, "");
    }

    /** Returns an unordered, read-only view of all keys. The view is valid until the next snapshot. */
    public Map<Key, ReportedKey> all() {
        return all;
    }

    /** Returns a read-only view of the keys that have waiters. */
    public Map<Key, ReportedKey> contended() {
        return Collections.unmodifiableMap(contended);
    }

    /** Returns the key's holder, or null if no holder is known. */
    public @Nullable ObservedHolder holder(Key key) {
        ReportedKey state = all.get(key);
        return state == null ? null : state.holder();
    }

    /** Returns the unsigned fencing token of the key's holder, or 0 if no holder is known. */
    public long token(Key key) {
        ObservedHolder holder = holder(key);
        return holder == null ? 0 : holder.fencingToken();
    }
}
