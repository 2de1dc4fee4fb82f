package io.ticketing.server.raft;

import io.ticketing.problem.Problem;

/** What became of a change. */
public sealed interface MembershipOutcome {
    /** It is done: a majority has it. */
    record Done() implements MembershipOutcome {}

    /**
     * It is not done, or nobody knows.
     *
     * @param problem what happened, and the next move
     */
    record Failed(Problem problem) implements MembershipOutcome {}
}
