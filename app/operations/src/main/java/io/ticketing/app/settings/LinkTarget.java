package io.ticketing.app.settings;

import io.ticketing.app.state.Safeguards;
import io.ticketing.app.state.Target;
import java.util.Optional;

/** What a link leads to. */
public final class LinkTarget {
    private LinkTarget() {}

    /**
     * The saved server of that name or those addresses, as it is saved; otherwise the addresses, as the link has them. A link
     * may add a safeguard, never take one away. Empty when there is no such server and the addresses are none.
     */
    public static Optional<Target> of(ProfileLink link, Profiles saved) {
        return saved.named(link.address())
                .flatMap(Profile::target)
                .or(() -> typed(link).map(saved::leadingTo))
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
