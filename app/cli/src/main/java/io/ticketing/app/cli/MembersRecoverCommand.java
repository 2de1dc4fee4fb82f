package io.ticketing.app.cli;

import io.ticketing.observer.ObserverToken;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.raft.NewGeneration;
import io.ticketing.server.replica.Replica;
import java.io.IOException;
import picocli.CommandLine;

/** Implements {@code ticketing members recover}. */
@CommandLine.Command(
        name = "recover",
        description =
                "Give up a majority that is lost for good, and go on from the data of this node, which is stopped:"
                        + " its own, or a backup. Says what is kept and what is lost, and asks.",
        footer = "  ticketing members recover --config server.yaml")
final class MembersRecoverCommand extends NewGenerationCommand {
    @Override
    ExitCode run(ClusterConfig node, ObserverToken token) throws IOException {
        try (NewGeneration generation = NewGeneration.recovering(node)) {
            Replica.Copy known = generation.known();
            words().line("Kept: the log up to term " + generation.lastTerm() + ", entry "
                    + known.progress().appliedIndex() + "; holders: "
                    + known.holders().size() + "; highest fencing token: "
                    + Long.toUnsignedString(known.progress().highestToken()) + ".");
            return isConfirmed(
                            node,
                            generation,
                            "every grant and release after that entry. Such a key would be granted again while its holder"
                                    + " works, so start this node no sooner than the longest lease after the cluster stopped.")
                    ? begin(node, generation, known.holders(), 0)
                    : declined();
        }
    }
}
