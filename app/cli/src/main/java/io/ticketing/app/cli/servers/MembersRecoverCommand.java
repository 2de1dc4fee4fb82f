package io.ticketing.app.cli.servers;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.observer.ObserverToken;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.raft.GenerationBootstrap;
import io.ticketing.server.replica.Replica;
import java.io.IOException;
import picocli.CommandLine;

/** Implements {@code ticketing members recover}. */
@CommandLine.Command(
        name = "recover",
        description = {
            "Rebuild a cluster from one node after the majority is permanently lost.",
            "Run it on a stopped node that has its own data or a restored backup. The command shows what will be"
                    + " kept and what will be lost, and asks for confirmation."
        },
        footer = "  ticketing members recover --config server.yaml")
final class MembersRecoverCommand extends NewGenerationCommand {
    @Override
    ExitCode run(ClusterConfig node, ObserverToken token) throws IOException {
        try (GenerationBootstrap generation = GenerationBootstrap.recovering(node)) {
            Replica.Copy known = generation.recoveredState();
            long kept = known.progress().appliedIndex();
            textOut()
                    .line("Kept: the log up to term " + generation.lastTerm() + ", entry " + kept + "; holders: "
                            + known.holders().size() + "; highest fencing token: "
                            + Long.toUnsignedString(known.progress().highestToken()) + ".");
            generation.lostCommit().ifPresent(this::warnOfLostCommit);
            return isConfirmed(
                            node,
                            generation,
                            "every grant and release after entry " + kept + ". A key from a lost grant could be granted"
                                    + " again while its holder is still working, so wait for the longest lease"
                                    + " after the cluster stopped before you start this node.")
                    ? begin(node, generation, known.holders(), 0)
                    : declined();
        }
    }

    private void warnOfLostCommit(long entry) {
        warn("This node had committed entry " + entry + ", but its data ends before that entry. Recover from another"
                + " node if it shows a higher term, or the same term and a higher entry.");
    }
}
