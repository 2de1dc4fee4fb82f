package io.ticketing.app.state;

import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;

/** Why the console sees no leader, as far as the nodes that answer it show. Immutable. */
public sealed interface MissingLeader {
    /** Says it in one sentence. */
    Problem problem();

    /** The console's first attempt to reach a node is still under way, so nothing can be said yet. */
    record Undecided() implements MissingLeader {
        @Override
        public Problem problem() {
            return AppProblem.of("leader.undecided");
        }
    }

    /** The node {@code witness} names a leader that the console cannot observe. That leader may well serve its clients. */
    record Unreachable(String witness, String leader) implements MissingLeader {
        @Override
        public Problem problem() {
            return AppProblem.of("leader.unreachable", witness, leader);
        }
    }

    /** In the history, the node {@code witness} names a leader that has kept no history of that time. */
    record Unrecorded(String witness, String leader) implements MissingLeader {
        @Override
        public Problem problem() {
            return AppProblem.of("leader.unrecorded", witness, leader);
        }
    }

    /** Too few nodes answer to elect a leader, and none of them knows one. */
    record NoMajority(int answering, int nodes) implements MissingLeader {
        @Override
        public Problem problem() {
            return AppProblem.of("outage.majority", answering, nodes);
        }
    }

    /** No node that answers leads or names an absent leader, as during an election. */
    record NoneElected() implements MissingLeader {
        @Override
        public Problem problem() {
            return AppProblem.of("outage.leaderless");
        }
    }
}
