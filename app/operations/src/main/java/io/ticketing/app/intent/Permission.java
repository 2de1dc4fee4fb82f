package io.ticketing.app.intent;

import io.ticketing.app.release.Releaser;
import io.ticketing.app.state.Safeguards;
import io.ticketing.app.state.Target;
import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What may be sent at all. Asked where requests go out, so that no button, key or menu can go past it.
 *
 * @param readOnly whether the whole console may only look
 * @param marksOf how the servers at some client addresses are marked; called on any thread
 */
public record Permission(boolean readOnly, Function<List<HostPort>, Safeguards> marksOf) {
    /** Where no server is saved. */
    public Permission(boolean readOnly) {
        this(readOnly, _ -> Safeguards.USUAL);
    }

    /** The target with the marks of these nodes of it, in whichever profile they stand. */
    Target withMarksOf(List<HostPort> nodes, Target target) {
        return target.with(target.safeguards().and(marksOf.apply(nodes)));
    }

    /** The target with the safeguards that the console adds, so that all views show it. */
    Target withSafeguards(Target target) {
        return readOnly ? target.with(new Safeguards(target.safeguards().production(), true)) : target;
    }

    /** Why nothing may be sent to this target, or empty. */
    Optional<Problem> whyNot(Target target) {
        if (readOnly) {
            return Optional.of(AppProblem.of("readonly.console"));
        }
        return Releaser.whyReadOnly(target);
    }

    /** Why a request that was made while this server was shown, or none, may not be sent to the target, or empty. */
    Optional<Problem> whyNot(Target target, Optional<Target> shown) {
        return shown.filter(target::equals).isPresent()
                ? Optional.empty()
                : Optional.of(AppProblem.of("elsewhere", target.name()));
    }
}
