package io.ticketing.app.operations.action.audit;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.LockEnd;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.RequestStatus.NextHolder;
import io.ticketing.problem.Problem;
import java.util.Optional;

/**
 * The outcome of a request, in the form that the audit file stores.
 *
 * @param label a short label, such as "released"
 * @param tokenAfter the fencing token of the key's next holder; empty if the key is free or the holder is unknown
 * @param detail further information, if there is any
 */
public record AuditOutcome(String label, String tokenAfter, Optional<Problem> detail) {
    /**
     * Converts the status of a single request to the outcome that the audit file stores. A request that is still
     * running gets the outcome "unknown".
     */
    public static AuditOutcome of(RequestStatus status) {
        return switch (status) {
            case RequestStatus.Running _ -> unknown(AppProblem.of("audit.running"));
            case RequestStatus.Granted granted ->
                new AuditOutcome("granted", Long.toUnsignedString(granted.fencingToken()), Optional.empty());
            case RequestStatus.Unreceived grant ->
                new AuditOutcome(
                        "granted",
                        Long.toUnsignedString(grant.fencingToken()),
                        Optional.of(AppProblem.of("lock.lost.unreceived")));
            case RequestStatus.TimedOut _ -> plain("timed out");
            case RequestStatus.Cancelled _ -> plain("cancelled");
            case RequestStatus.Busy _ -> plain("busy");
            case RequestStatus.Released released -> after("released", released.holder());
            case RequestStatus.NotCurrent notCurrent -> after("not current", notCurrent.now());
            case RequestStatus.NoLongerHeld gone -> after("unknown, no longer held", gone.now());
            case RequestStatus.NotHeld _ -> plain("unknown, not held");
            case RequestStatus.StillHeld _ -> plain("unknown, still held");
            case RequestStatus.Refused refused -> new AuditOutcome("refused", "", Optional.of(refused.problem()));
            case RequestStatus.Unknown unknown -> unknown(unknown.problem());
            case RequestStatus.Left _ -> unknown(AppProblem.of("audit.left"));
            case RequestStatus.Batch _ ->
                throw new IllegalArgumentException("Each release of a batch has its own audit lines.");
        };
    }

    /** Returns the outcome of a single request. That of a grant also tells how its lock has ended. */
    public static AuditOutcome of(RequestEntry entry) {
        AuditOutcome outcome = of(entry.status());
        return entry.grantedLock()
                .flatMap(lock -> lock.end().map(end -> detailOf(end, lock.loss().isPresent())))
                .map(detail -> new AuditOutcome(outcome.label, outcome.tokenAfter, Optional.of(detail)))
                .orElse(outcome);
    }

    private static Problem detailOf(LockEnd end, boolean isLost) {
        if (!isLost) {
            return AppProblem.of("lock.released");
        }
        return switch (end.cause()) {
            case EXPIRED -> AppProblem.of("lock.lost.expired");
            case RELEASED ->
                end.releaser().isEmpty()
                        ? AppProblem.of("lock.lost.unseen")
                        : AppProblem.of("lock.lost.released", end.releaser());
            case UNDELIVERED -> AppProblem.of("lock.lost.undelivered");
            case RESTART -> AppProblem.of("lock.lost.restart");
            case HANDOVER -> AppProblem.of("lock.lost.handover");
            case UNSEEN -> AppProblem.of("lock.lost.unseen");
            case WHILE_AWAY -> AppProblem.of("lock.lost.away");
        };
    }

    static AuditOutcome unknown(Problem detail) {
        return new AuditOutcome("unknown", "", Optional.of(detail));
    }

    private static AuditOutcome plain(String label) {
        return new AuditOutcome(label, "", Optional.empty());
    }

    private static AuditOutcome after(String label, NextHolder holder) {
        return switch (holder) {
            case NextHolder.NotYetKnown _ -> plain(label);
            case NextHolder.Nobody _ -> new AuditOutcome(label, "", Optional.of(AppProblem.of("audit.nobody")));
            case NextHolder.HeldBy by ->
                new AuditOutcome(
                        label,
                        Long.toUnsignedString(by.fencingToken()),
                        Optional.of(AppProblem.of("audit.holder", by.address())));
        };
    }
}
