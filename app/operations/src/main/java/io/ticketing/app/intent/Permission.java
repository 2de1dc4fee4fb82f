package io.ticketing.app.intent;

import io.ticketing.app.state.Safeguards;
import io.ticketing.app.state.Target;
import java.util.Optional;

/**
 * What may be sent at all. Asked where requests go out, so that no button, key or menu can go past it.
 *
 * @param readOnly whether the whole console may only look
 */
record Permission(boolean readOnly) {
    /** The target with the care that the console adds, so that all views show it. */
    Target withCare(Target target) {
        return readOnly ? target.with(new Safeguards(target.care().production(), true)) : target;
    }

    /** Why nothing may be sent to this target, or empty. */
    Optional<String> whyNot(Target target) {
        if (readOnly) {
            return Optional.of("The console was started with --read-only: it only looks. Nothing was sent.");
        }
        return target.care().readOnly()
                ? Optional.of("The profile " + target.name() + " is read-only. Nothing was sent.")
                : Optional.empty();
    }

    /** Why a request that was made while this server was shown, or none, may not be sent to the target, or empty. */
    Optional<String> whyNot(Target target, Optional<Target> shown) {
        return shown.filter(target::equals).isPresent()
                ? Optional.empty()
                : Optional.of("This was meant for another server than " + target.name()
                        + ", to which the console is connected by now. Nothing was sent.");
    }

    /** Why this may not be sent, whatever else is allowed there, or empty. */
    Optional<String> whyNot(Target target, Intent.ForceRelease wanted) {
        return target.care().production() && !wanted.isConfirmed()
                ? Optional.of(target.name()
                        + " is a production profile: type the name of the key to release it. Nothing was sent.")
                : Optional.empty();
    }
}
