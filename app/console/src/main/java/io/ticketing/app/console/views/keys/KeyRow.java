package io.ticketing.app.console.views.keys;

import io.ticketing.app.operations.columns.KeyStatus;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The table row of one key. It has no observable properties; instead, visible cells read the row again on each periodic
 * refresh. Any thread may read it.
 */
public final class KeyRow {

    private final LongPredicate isOurToken;
    private volatile ReportedKey state;
    private volatile boolean gone;

    // The fields below belong to other classes. Keeping them on the row spares those classes sets of a million rows.

    /** Used by {@link RowOrder}: the state that the row was sorted by, or null if it has not been sorted. */
    @Nullable
    ReportedKey sortedBy;

    /** Used by {@link KeyRows} to find the rows that a snapshot does not contain. */
    boolean isMissing;

    /**
     * Used by {@link KeyRows} to list a changed row only once: the number of the last batch of changes that included
     * this row.
     */
    int changedIn;

    /** Used by {@link StationaryRows} to mark the rows that keep their positions. */
    boolean isStationary;

    /** Used by {@link KeysViewModel} to mark the rows of the {@link PinnedKeys}. */
    boolean isPinned;

    /** Used by {@link MarkedRows} to mark the rows of a multiple selection. */
    boolean isMarked;

    KeyRow(ReportedKey state, LongPredicate isOurToken) {
        this.isOurToken = isOurToken;

        this.state = state;
    }

    public Key key() {
        return state.key();
    }

    /** Returns the last observed state of the key. */
    public ReportedKey state() {
        return state;
    }

    public @Nullable ObservedHolder holder() {
        return state.holder();
    }

    /** Returns whether the lock was granted to this console. */
    public boolean isOurs() {
        ObservedHolder holder = holder();
        return holder != null && isOurToken.test(holder.fencingToken());
    }

    /** Returns whether the server has dropped the key. The row then remains only to keep its position in the table. */
    boolean isGone() {
        return gone;
    }

    void update(ReportedKey next) {
        state = next;
        gone = false;
    }

    void drop() {
        gone = true;
    }

    /** Returns the key's status at the given time. */
    public KeyStatus status(long nowNanos) {
        return gone ? KeyStatus.RELEASED : KeyStatus.of(state, nowNanos);
    }
}
