package io.ticketing.app.cli;

import io.ticketing.app.state.Nodes;
import io.ticketing.protocol.HostPort;
import java.util.Optional;

/** Tells on standard error when a server or a cluster's leader is lost, found again, or changes: once, not at each attempt. */
final class LinkNotices {
    private final Printer err;
    private Optional<HostPort> source = Optional.empty();
    private boolean isLost;

    LinkNotices(Printer err) {
        this.err = err;
    }

    /** Says what is new in this state. */
    void tell(Nodes nodes) {
        if (nodes.link().isLive()) {
            found(nodes);
        } else if (!isLost && !LinkProblem.isFinal(nodes)) {
            LinkProblem.of(nodes).ifPresent(this::lost);
        }
    }

    private void lost(String why) {
        isLost = true;
        err.line("ticketing: no connection: " + why + " Trying again.");
    }

    private void found(Nodes nodes) {
        if (isLost || (source.isPresent() && !source.equals(nodes.source()))) {
            err.line("ticketing: "
                    + nodes.leader()
                            .map(leader -> leader.name() + " leads now.")
                            .orElse("connected."));
        }
        isLost = false;
        source = nodes.source();
    }
}
