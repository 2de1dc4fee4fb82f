package io.ticketing.app.state;

import io.ticketing.protocol.Key;

/**
 * A key at a follower and at the leader.
 *
 * @param here the follower's token, unsigned; 0 if it has none
 * @param leader the leader's token, unsigned; 0 if it has none
 */
public record ReplicaRow(Key key, long here, long leader, Difference difference) {
    /** What a difference may mean. */
    public enum Difference {
        /** The follower has not yet applied, or not yet shown, all that the leader had when the difference was seen. */
        LAG,
        /** The follower has applied all that and still differs. */
        REAL,
        /** There is none. */
        NONE
    }
}
