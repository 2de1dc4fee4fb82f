package io.ticketing.app.audit;

import io.ticketing.app.state.RequestStatus;
import io.ticketing.app.state.RequestStatus.After;
import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;
import java.util.Optional;

/**
 * What became of a request, as the audit file has it.
 *
 * @param word one word or two
 * @param tokenAfter the fencing token of whoever holds the key afterwards; empty when nobody does or it is not known
 * @param detail what else is known; may be empty
 */
record AuditOutcome(String word, String tokenAfter, Optional<Problem> detail) {
    /** Of a status that is not {@link RequestStatus.Running}. */
    static AuditOutcome of(RequestStatus status) {
        return switch (status) {
            case RequestStatus.Running _ -> unknown(AppProblem.of("audit.running"));
            case RequestStatus.Granted granted ->
                new AuditOutcome("granted", Long.toUnsignedString(granted.fencingToken()), Optional.empty());
            case RequestStatus.TimedOut _ -> plain("timed out");
            case RequestStatus.Busy _ -> plain("busy");
            case RequestStatus.Released released -> after("released", released.after());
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

    static AuditOutcome unknown(Problem detail) {
        return new AuditOutcome("unknown", "", Optional.of(detail));
    }

    private static AuditOutcome plain(String word) {
        return new AuditOutcome(word, "", Optional.empty());
    }

    private static AuditOutcome after(String word, After after) {
        return switch (after) {
            case After.NotYetKnown _ -> plain(word);
            case After.Nobody _ -> new AuditOutcome(word, "", Optional.of(AppProblem.of("audit.nobody")));
            case After.HeldBy by ->
                new AuditOutcome(
                        word,
                        Long.toUnsignedString(by.fencingToken()),
                        Optional.of(AppProblem.of("audit.holder", by.address())));
        };
    }
}
