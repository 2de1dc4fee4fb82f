package io.ticketing.app.state;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The keys of a server as last observed, kept up to date from {@link Changes}. One thread at a time. */
public final class KeyMirror {
    private StatesByKey all = new StatesByKey(0);
    private final Map<Key, ReportedKey> contended = new HashMap<>();
    private boolean isRead;

    /** Takes what a step changed. */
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

    /** Whether there was a snapshot, so that a key that is missing here is one that the server does not have. */
    public boolean isRead() {
        return isRead;
    }

    /** A view of all keys until the next snapshot, in no particular order. */
    public Map<Key, ReportedKey> all() {
        return all;
    }

    /** A view of the keys that somebody waits for. */
    public Map<Key, ReportedKey> contended() {
        return Collections.unmodifiableMap(contended);
    }

    /** Who holds this key, or null when nobody is known to. */
    public @Nullable ObservedHolder holder(Key key) {
        ReportedKey state = all.get(key);
        return state == null ? null : state.holder();
    }

    /** The fencing token that holds this key, unsigned; 0 for none. */
    public long token(Key key) {
        ObservedHolder holder = holder(key);
        return holder == null ? 0 : holder.fencingToken();
    }
}
