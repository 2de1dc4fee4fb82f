package io.ticketing.app.operations.state;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;

/**
 * The state of the connection over which the console monitors a server or a cluster. Instants use the local monotonic
 * clock.
 */
public sealed interface Link {
    /**
     * The reason given in {@link Lost} when a node's history is replayed and has no data for a period. The node may
     * have been healthy at that time.
     */
    Problem NO_HISTORY = AppProblem.of("past.gap");

    /** No server or cluster has been chosen. */
    record None() implements Link {}

    /**
     * A connection attempt is in progress.
     *
     * @param isWelcomed whether the server has answered and its keys are being read, which takes seconds for a large
     *     table
     */
    record Connecting(int attempt, boolean isWelcomed) implements Link {
        /** Creates an attempt that has had no answer yet. */
        public Connecting(int attempt) {
            this(attempt, false);
        }
    }

    /** The connection is working, and the data is current. */
    record Live() implements Link {}

    /** Nothing has arrived for two heartbeats, so the data is only as recent as {@code lastFrameNanos}. */
    record Silent(long lastFrameNanos) implements Link {}

    /** The connection was lost, and the next attempt is scheduled for {@code nextTryNanos}. */
    record Lost(Problem reason, long nextTryNanos) implements Link {
        /**
         * Returns whether no connection was really lost, and the replayed history merely has no data for this time. The
         * node may have been healthy then.
         */
        public boolean isHistoryGap() {
            return reason.code().equals(NO_HISTORY.code());
        }
    }

    /** The server refused the connection or has no observer port. The console does not retry. */
    record Refused(Problem problem) implements Link {}

    /** This node has become the cluster's leader, and its keys are being read. */
    record Reading(String leader) implements Link {}

    /**
     * None of the cluster's reachable nodes reports that it is the leader.
     *
     * @param claimed the name of the node that the others report as leader, or empty
     */
    record NoLeader(long sinceNanos, String claimed) implements Link {}

    /** Returns whether the data is current. */
    default boolean isLive() {
        return this instanceof Live;
    }

    /** Returns whether the server is answering but has not sent all of its keys yet. */
    default boolean isReading() {
        return this instanceof Reading || (this instanceof Connecting connecting && connecting.isWelcomed());
    }
}
