package io.ticketing.app.operations.state;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.Key;
import org.jspecify.annotations.Nullable;

/**
 * One key on the chosen node, beside the leader's fencing token for it.
 *
 * @param holder the holder on the chosen node, or null if the key is free there
 * @param leader the leader's unsigned token, or 0 if it has none or nothing was compared
 */
public record ReplicaRow(Key key, @Nullable ObservedHolder holder, long leader, Difference difference) {
    /** Returns the chosen node's unsigned token, or 0 if it has none. */
    public long here() {
        return holder == null ? 0 : holder.fencingToken();
    }

    /** How to interpret a difference between the two tokens. */
    public enum Difference {
        /**
         * The difference may be replication lag: the follower has not yet applied or reported everything that the
         * leader had when the difference appeared.
         */
        LAG,
        /** The follower has caught up with the leader and still differs. */
        REAL,
        /** The tokens are equal. */
        NONE,
        /** Nothing was compared. See {@link ReplicaState#isCompared}. */
        UNKNOWN
    }
}
