package io.ticketing.app.operations.state;

import io.ticketing.protocol.Key;

/**
 * The fencing tokens of one key on a follower and on the leader.
 *
 * @param here the follower's unsigned token, or 0 if it has none
 * @param leader the leader's unsigned token, or 0 if it has none
 */
public record ReplicaRow(Key key, long here, long leader, Difference difference) {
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
        NONE
    }
}
