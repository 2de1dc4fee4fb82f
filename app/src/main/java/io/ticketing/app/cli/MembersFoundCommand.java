package io.ticketing.app.cli;

import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.raft.NewHistory;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine;

/** {@code ticketing members found}. */
@CommandLine.Command(
        name = "found",
        description =
                "Begin a cluster on this node, which is stopped and has no data, without waiting for all the others."
                        + " Nodes that all start empty need no command.",
        footerHeading = "%nExamples:%n",
        footer = "  ticketing members found --config server.yaml")
final class MembersFoundCommand extends NewHistoryCommand {
    @Override
    ExitCode run(ClusterConfig node) throws IOException {
        try (NewHistory history = NewHistory.founding(node)) {
            return isConfirmed(
                            "every lock that a node which does not answer may know of. If this cluster has served before,"
                                    + " start it no sooner than the longest lease after it stopped.")
                    ? begin(node, history, List.of())
                    : declined();
        }
    }
}
