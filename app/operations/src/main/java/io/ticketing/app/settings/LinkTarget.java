package io.ticketing.app.settings;

import io.ticketing.app.state.Safeguards;
import io.ticketing.app.state.Target;
import java.util.Optional;

/** Resolves a {@link ProfileLink} to the server that it refers to. */
public final class LinkTarget {
    private LinkTarget() {}

    /**
     * Returns the saved server with the link's name or addresses, or else an unsaved server with the link's addresses.
     * A link can mark the server as read-only, but can never remove a read-only or production mark. Returns empty if
     * there is no such saved server and the addresses are invalid.
     */
    public static Optional<Target> of(ProfileLink link, Profiles saved) {
        return saved.named(link.address())
                .flatMap(Profile::target)
                .or(() -> typed(link).map(saved::resolve))
                .map(target -> link.readOnly()
                        ? target.with(new Safeguards(target.safeguards().production(), true))
                        : target);
    }

    private static Optional<Target> typed(ProfileLink link) {
        return new ConnectForm(link.address(), link.observer(), link.name())
                .target()
                .map(target -> target.with(TlsText.parse(link.tls())));
    }
}
