package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.connection.LinkProblem;
import io.ticketing.app.cli.base.connection.RelayNotice;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.protocol.HostPort;
import java.util.Optional;

/**
 * Reports on standard error when the connection to a server is lost or restored, or when the leader changes. It reports
 * each change once, not at every retry.
 */
final class LinkNotices {
    private final Printer err;
    private Optional<HostPort> source = Optional.empty();
    private boolean isLost;
    private boolean hasNamedRelay;

    LinkNotices(Printer err) {
        this.err = err;
    }

    /** Prints a line if the state has changed since the last call. */
    void report(Nodes nodes) {
        hasNamedRelay = hasNamedRelay || RelayNotice.print(nodes, err);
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
