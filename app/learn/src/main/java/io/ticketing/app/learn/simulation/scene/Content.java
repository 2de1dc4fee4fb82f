package io.ticketing.app.learn.simulation.scene;

import io.ticketing.protocol.KeySet;
import java.util.OptionalLong;

/** What a message says. Fencing tokens are unsigned, and 0 stands for no token. */
public sealed interface Content {
    record Acquire(KeySet keys, int waitSeconds, int leaseSeconds) implements Content {}

    record Release(KeySet keys, long token) implements Content {}

    record Granted(KeySet keys, long token) implements Content {}

    /** A node names the leader. */
    record Moved(int leaderSlot) implements Content {}

    record Read(long token) implements Content {}

    /** The reply to a read. */
    record Value(long value) implements Content {}

    /** A write, which has no value if the scenario gives its resource none. */
    record Write(OptionalLong value, long token) implements Content {}

    /** A resource refuses a read or a write, because it has seen a higher token. */
    record Rejected(long token, long highestToken) implements Content {}

    /** A message without details. */
    enum Plain implements Content {
        /** The key is held, and the client did not want to wait. */
        TIMED_OUT_AT_ONCE,
        TIMED_OUT,
        BUSY,
        RELEASED,
        NOT_CURRENT,
        NO_LEADER,
        /** A former leader does not know whether the request took effect. */
        INDETERMINATE,
        /** A resource has accepted a write. */
        ACCEPTED,
        /** A leader sends log entries to a follower. */
        APPEND,
        APPENDED,
        REQUEST_VOTE,
        VOTE
    }
}
