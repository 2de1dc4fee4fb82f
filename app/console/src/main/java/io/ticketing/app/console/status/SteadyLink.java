package io.ticketing.app.console.status;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Link;
import java.util.Optional;

/** Lets a lost connection count as lost during the attempts to restore it, so that its status does not flicker. */
final class SteadyLink {
    private Optional<Target> target = Optional.empty();
    private Link shown = new Link.None();

    /** Returns the link to show for the newest state. */
    Link follow(ConsoleState state) {
        boolean isRetrying = shown instanceof Link.Lost
                && state.target().equals(target)
                && state.link() instanceof Link.Connecting(int _, boolean isWelcomed)
                && !isWelcomed
                && !state.nodes().awaitsLogin();
        target = state.target();
        shown = isRetrying ? shown : state.link();
        return shown;
    }
}
