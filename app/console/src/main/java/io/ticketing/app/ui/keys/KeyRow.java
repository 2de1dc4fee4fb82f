package io.ticketing.app.ui.keys;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import org.jspecify.annotations.Nullable;

/** One row of the table; belongs to its key. A plain object: visible cells read it again on the pulse. */
public final class KeyRow {
    private final Key key;
    private ObservedKey state;
    private boolean gone;
    private boolean ours;

    KeyRow(ObservedKey state) {
        this.key = state.key();
        this.state = state;
    }

    /** The key, exact. */
    public Key key() {
        return key;
    }

    /** The key as it may be shown. */
    public String shownKey() {
        return KeyText.escaped(key);
    }

    /** As last observed. */
    public ObservedKey state() {
        return state;
    }

    /** Who holds it, or null. */
    public @Nullable ObservedHolder holder() {
        return state.holder();
    }

    /** Whether the lock was granted to this console. */
    public boolean isOurs() {
        return ours;
    }

    /** Whether the server has dropped the key, and the row only keeps its place. */
    boolean isGone() {
        return gone;
    }

    void update(ObservedKey next) {
        state = next;
        gone = false;
    }

    void drop() {
        gone = true;
    }

    void setOurs(boolean isOurs) {
        ours = isOurs;
    }

    /** How the holder stands at this instant. */
    public KeyStatus status(long nowNanos) {
        return KeyStatus.of(state, gone, nowNanos);
    }
}
