package io.ticketing.app.cli;

import io.ticketing.app.state.Nodes;
import io.ticketing.app.state.ObservedRelay;
import java.util.Optional;

/** Tells the user on standard error that a command's output comes from a relay, and what that leaves out. */
final class RelayNotice {
    private RelayNotice() {}

    /** Prints the notice if the nodes belong to a relay, and returns whether they do. */
    static boolean print(Nodes nodes, Printer err) {
        Optional<ObservedRelay> relay = ObservedRelay.of(nodes);
        relay.ifPresent(found -> err.line(
                "ticketing: " + found.notice() + " A \"reserved\" key may have a holder that the relay has not seen."));
        return relay.isPresent();
    }
}
