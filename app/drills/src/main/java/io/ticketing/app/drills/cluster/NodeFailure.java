package io.ticketing.app.drills.cluster;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;

/**
 * The exit of a node that was not asked to stop.
 *
 * @param reason the node's reason for stopping, or else its last messages
 */
public record NodeFailure(int slot, int exitCode, Problem reason) {
    /** Returns a sentence that names the node, the exit code and the reason. */
    public Problem problem() {
        return AppProblem.of("cluster.exited", slot, exitCode, reason);
    }
}
