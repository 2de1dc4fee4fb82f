package io.ticketing.app.operations.state;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;

/** The reason why the console sees no leader, judging by the nodes that answer. All implementations are immutable. */
public sealed interface MissingLeader {
    /** Returns the reason as a message of one sentence. */
    Problem problem();

    /** The console's first attempt to reach a node is still in progress, so it is too early to give a reason. */
    record Undecided() implements MissingLeader {
        @Override
        public Problem problem() {
            return AppProblem.of("leader.undecided");
        }
    }

    /**
     * The node {@code witness} reports a leader that the console cannot observe. That leader may still be serving its
     * clients.
     */
    record Unreachable(String witness, String leader) implements MissingLeader {
        @Override
        public Problem problem() {
            return AppProblem.of("leader.unreachable", witness, leader);
        }
    }

    /**
     * While the history is replayed, the node {@code witness} reports a leader that has kept no history of that time.
     */
    record Unrecorded(String witness, String leader) implements MissingLeader {
        @Override
        public Problem problem() {
            return AppProblem.of("leader.unrecorded", witness, leader);
        }
    }

    /** Too few nodes answer to elect a leader, and none of them knows of a leader. */
    record NoMajority(int answering, int nodes) implements MissingLeader {
        @Override
        public Problem problem() {
            return AppProblem.of("outage.majority", answering, nodes);
        }
    }

    /** No answering node is the leader or reports an unreachable leader. This is normal during an election. */
    record NoneElected() implements MissingLeader {
        @Override
        public Problem problem() {
            return AppProblem.of("outage.leaderless");
        }
    }

    /** The traffic through a relay has not shown a leader. The cluster may well have one. */
    record NotSeenByRelay() implements MissingLeader {
        @Override
        public Problem problem() {
            return AppProblem.of("outage.leaderless.relay");
        }
    }
}
