package io.ticketing.app.operations.analysis.serverstatus;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The result of one quick check of a saved server. Instances are immutable. */
public sealed interface ServerStatus {
    /** Returns whether the check found something wrong. A check that could not run has found nothing. */
    default boolean needsAttention() {
        return switch (this) {
            case Answered answered ->
                answered.answering() < answered.nodes()
                        || answered.waiters().isEmpty()
                        || answered.findings().stream()
                                .anyMatch(finding -> finding.severity().isAtLeast(Severity.WARNING));
            case Unreachable _, Refused _, TunnelFailed _ -> true;
            case NotChecked _ -> false;
        };
    }

    /** Returns whether the tunnel was tried and failed. */
    default boolean isTunnelFailure() {
        return this instanceof TunnelFailed || equals(new NotChecked(Obstacle.SSH_LOGIN));
    }

    /**
     * The server, or at least one node of the cluster, answered.
     *
     * @param answering how many of the nodes answered, without those that their relay cannot reach
     * @param leader the name of the leader, if the server is a cluster and its leader answered
     * @param waiters the number of waiting requests, or empty if neither a single server nor a leader reported it
     * @param findings the most important first. Only some checks can run on so little data, so an empty list does not
     *     mean that the server is healthy
     * @param at converts the instants of the findings to times of day
     */
    record Answered(
            boolean isCluster,
            int nodes,
            int answering,
            Optional<String> leader,
            OptionalInt waiters,
            List<Finding> findings,
            ClockMapping at)
            implements ServerStatus {}

    /** No observer port answered. Lock clients may still reach the server. */
    record Unreachable(Problem reason) implements ServerStatus {}

    /** Something answered, but a retry would not help, for example because its certificate is not trusted. */
    record Refused(Problem reason) implements ServerStatus {}

    /** The tunnel could not be opened, so nothing is known about the server. */
    record TunnelFailed(Problem reason) implements ServerStatus {}

    /** The check needs something from the user, and does not ask for it. */
    record NotChecked(Obstacle obstacle) implements ServerStatus {}

    /** What prevents a check. */
    enum Obstacle {
        /** The server wants an observer token, and none is stored. */
        TOKEN,
        /** The server refused the stored observer token. */
        WRONG_TOKEN,
        /** The server wants an observer token, and the token file has not been unlocked. */
        PASSPHRASE,
        /** The server wants an observer token, and the system's keyring cannot be read without a prompt. */
        KEYRING,
        /** The tunnel came from an import, and the user has not confirmed it. */
        UNCONFIRMED_TUNNEL,
        /** The SSH login failed without a passphrase, a password or a confirmed host key. */
        SSH_LOGIN,
        /** A tunnel has failed, and trying this one too might get the user locked out of an SSH host. */
        TUNNELS_PAUSED,
        /** The saved addresses or the saved tunnel cannot be parsed. */
        INVALID_PROFILE
    }
}
