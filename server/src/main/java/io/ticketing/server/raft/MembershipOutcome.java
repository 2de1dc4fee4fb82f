package io.ticketing.server.raft;

import io.ticketing.problem.Problem;

/** The result of a membership change or a leadership transfer. */
public sealed interface MembershipOutcome {
    /** The change succeeded, and a majority of the nodes has stored it. */
    record Done() implements MembershipOutcome {}

    /**
     * The change failed, or its outcome is unknown.
     *
     * @param problem what happened and what to do
     */
    record Failed(Problem problem) implements MembershipOutcome {}
}
