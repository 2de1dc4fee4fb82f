package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.connection.LinkProblem;
import io.ticketing.app.cli.base.connection.RelayNotice;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.state.Grace;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.protocol.HostPort;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Reports on standard error when the connection to a server is lost or restored, when the leader changes, and when
 * the wait after a crash begins and ends. It reports each change once, not at every retry.
 */
public final class LinkNotices {
    private static final int MAX_REASONS = 20;

    private final Printer err;
    private final boolean tellsEveryReason;
    private final Set<String> toldReasons = new HashSet<>();
    private Optional<HostPort> source = Optional.empty();
    private boolean hasNamedRelay;
    private boolean hasNamedGrace;

    /** Creates notices that give the first reason of each loss. The command itself reports a refusal, and ends. */
    LinkNotices(Printer err) {
        this(err, false);
    }

    private LinkNotices(Printer err, boolean tellsEveryReason) {
        this.err = err;
        this.tellsEveryReason = tellsEveryReason;
    }

    /** Creates notices for a log that is read later, and that must show a server's refusal after its absence. */
    public static LinkNotices ofEveryReason(Printer err) {
        return new LinkNotices(err, true);
    }

    /** Prints a line if the state has changed since the last call. */
    public void report(Nodes nodes) {
        hasNamedRelay = hasNamedRelay || RelayNotice.print(nodes, err);
        if (nodes.link().isLive()) {
            found(nodes);
            reportGrace(nodes);
        } else if (tellsEveryReason || (toldReasons.isEmpty() && !LinkProblem.isFinal(nodes))) {
            LinkProblem.of(nodes).ifPresent(this::lost);
        }
    }

    private void reportGrace(Nodes nodes) {
        Optional<Grace> grace = Grace.of(nodes);
        if (grace.isPresent() != hasNamedGrace) {
            hasNamedGrace = grace.isPresent();
            err.line("ticketing: "
                    + grace.map(wait -> wait.noticeAt(nodes.facts().statisticsNanos())
                                    .toString())
                            .orElse("The wait after the crash is over."));
        }
    }

    private void lost(String why) {
        if (toldReasons.size() < MAX_REASONS && toldReasons.add(why)) {
            err.line("ticketing: no connection: " + why + " Trying again.");
        }
    }

    private void found(Nodes nodes) {
        if (!toldReasons.isEmpty() || (source.isPresent() && !source.equals(nodes.source()))) {
            err.line("ticketing: "
                    + nodes.leader()
                            .map(leader -> leader.name() + " leads now.")
                            .orElse("connected."));
        }
        toldReasons.clear();
        source = nodes.source();
    }
}
