package io.ticketing.app.operations.action;

import io.ticketing.app.operations.action.release.ForceReleaser;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Decides whether a request may be sent. It is checked at the point where requests are sent, so that no button,
 * shortcut or menu can bypass it.
 *
 * @param readOnly whether the whole console is read-only
 * @param savedSafeguards returns the production and read-only marks that are saved for a server's nodes at the given client
 *     addresses; it may be called on any thread
 */
public record RequestGuard(boolean readOnly, BiFunction<Target, List<HostPort>, Safeguards> savedSafeguards) {
    /** Creates a guard for a console without saved servers. */
    public RequestGuard(boolean readOnly) {
        this(readOnly, (_, _) -> Safeguards.NONE);
    }

    /**
     * Returns the given server or cluster with every production or read-only mark added that any saved server profile
     * has for these nodes.
     */
    Target withSavedSafeguards(List<HostPort> nodes, Target target) {
        return target.with(target.safeguards().and(savedSafeguards.apply(target, nodes)));
    }

    /**
     * Marks the given server or cluster as read-only if the whole console is read-only, so that all views show the
     * restriction.
     */
    Target withSafeguards(Target target) {
        return readOnly ? target.with(new Safeguards(target.safeguards().production(), true)) : target;
    }

    /** Returns the reason why no request may be sent to this server or cluster, or empty if requests are allowed. */
    Optional<Problem> refusalReason(Target target) {
        if (readOnly) {
            return Optional.of(AppProblem.of("readonly.console"));
        }
        return ForceReleaser.checkReadOnly(target);
    }

    /** Returns an error unless {@code target} is the server that was shown when the operator made the request. */
    Optional<Problem> refusalReason(Target target, Optional<Target> shown) {
        return shown.filter(target::equals).isPresent()
                ? Optional.empty()
                : Optional.of(AppProblem.of("elsewhere", target.name()));
    }
}
