package io.ticketing.app.ui.keys;

import io.ticketing.app.table.KeyStatus;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** One row of the table; belongs to its key. A plain object: visible cells read it again on the pulse. Read on any thread. */
public final class KeyRow {

    private final LongPredicate isOurToken;
    private volatile ObservedKey state;
    private volatile boolean gone;

    // Marks on the row spare their owners sets of a million rows.

    /** Of {@link RowOrder}: the state by which it has its place, or null while it has none. */
    @Nullable
    ObservedKey sortedBy;

    /** Of {@link KeyRows}, while it takes a snapshot. */
    boolean isMissing;

    /** Of {@link KeyRows}: the round in which it was last noted as changed. */
    int changedIn;

    /** Of {@link SteadyRows}, while it arranges. */
    boolean isSteady;

    /** Of {@link MarkedRows}. */
    boolean isMarked;

    KeyRow(ObservedKey state, LongPredicate isOurToken) {
        this.isOurToken = isOurToken;

        this.state = state;
    }

    /** The key, exact. */
    public Key key() {
        return state.key();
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
        ObservedHolder holder = holder();
        return holder != null && isOurToken.test(holder.fencingToken());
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

    /** How the holder stands at this instant. */
    public KeyStatus status(long nowNanos) {
        return gone ? KeyStatus.RELEASED : KeyStatus.of(state, nowNanos);
    }
}
