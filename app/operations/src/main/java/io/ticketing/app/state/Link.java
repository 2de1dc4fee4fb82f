package io.ticketing.app.state;

import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;

/** How the observer link to a server or a cluster stands. Instants are of the local monotonic clock. */
public sealed interface Link {
    /** Why a node is {@link Lost} in a time of which it has no past. It may have been well then. */
    Problem NO_PAST = AppProblem.of("past.gap");

    /** Nothing is connected. */
    record None() implements Link {}

    /**
     * An attempt is under way.
     *
     * @param isWelcomed whether the server has answered, and its keys are being read: seconds, for a large table
     */
    record Connecting(int attempt, boolean isWelcomed) implements Link {
        /** Without an answer so far. */
        public Connecting(int attempt) {
            this(attempt, false);
        }
    }

    /** Data flows. */
    record Live() implements Link {}

    /** Nothing has come for two heartbeats: what is shown is as of then. */
    record Silent(long lastFrameNanos) implements Link {}

    /** The connection is gone; the next attempt has a time. */
    record Lost(Problem reason, long nextTryNanos) implements Link {
        /** Returns whether the history merely has a gap here. The node may have been healthy at that time. */
        public boolean isHistoryGap() {
            return reason.code().equals(NO_PAST.code());
        }
    }

    /** The server refused, or has no observer port; no further attempt is made. */
    record Refused(Problem problem) implements Link {}

    /** Of a cluster: this node leads now, and its keys are being read. */
    record Reading(String leader) implements Link {}

    /**
     * Of a cluster: no node that is seen says that it leads.
     *
     * @param claimed the node that others say leads, or empty
     */
    record NoLeader(long sinceNanos, String claimed) implements Link {}

    /** Whether what is shown is of now. */
    default boolean isLive() {
        return this instanceof Live;
    }

    /** Whether the server answers, but has not told all its keys yet. */
    default boolean isReading() {
        return this instanceof Reading || (this instanceof Connecting connecting && connecting.isWelcomed());
    }
}
