package io.ticketing.app.cli.servers;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.connection.TlsOption;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.raft.GenerationBootstrap;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code ticketing members found}. */
@CommandLine.Command(
        name = "found",
        description = {
            "Create a new cluster with this node as its only member.",
            "Use it to start without waiting for all other nodes, or to take over the locks of a single server. The"
                    + " node must be stopped and have no data. If all nodes start empty, you do not need this command."
        },
        footer = {
            "  ticketing members found --config server.yaml",
            "  ticketing members found --config server.yaml --from 127.0.0.1:5325"
        })
final class MembersFoundCommand extends NewGenerationCommand {
    /**
     * How far above the highest observed fencing token the new cluster's tokens start, if the old server did not
     * confirm its final state. That is far more tokens than a server can grant between its last message to an observer
     * and its exit.
     */
    private static final long TOKEN_SAFETY_GAP = 1_000_000_000L;

    private static final String LOSS =
            "any lock that is stored only on an unreachable node. If this cluster has served clients before, wait"
                    + " for the longest lease after it stopped before you start it.";

    @Option(
            names = "--from",
            paramLabel = "HOST:PORT",
            description =
                    "Take over the locks of the single server with this observer address. The command follows that"
                            + " server until you stop the server. It exits with code 13 if the last grants may be"
                            + " missing.")
    private @Nullable String from;

    @Mixin
    private TlsOption tls = new TlsOption();

    @Override
    ExitCode run(ClusterConfig node, ObserverToken token) throws IOException, InterruptedException {
        Optional<ObserverOptions> server = Optional.ofNullable(from).map(address -> observerAt(address, token));
        try (GenerationBootstrap generation = GenerationBootstrap.founding(node)) {
            if (!isConfirmed(node, generation, LOSS)) {
                return declined();
            }
            return server.isPresent() ? follow(server.get(), node, generation) : begin(node, generation, List.of(), 0);
        }
    }

    private ObserverOptions observerAt(String address, ObserverToken token) {
        try {
            return ObserverOptions.to(AddressText.observer(address, HostPort.DEFAULT), "ticketing members found")
                    .withObserverToken(token)
                    .withTls(tls.tls());
        } catch (IllegalArgumentException unreadable) {
            throw usageError("--from: " + unreadable.getMessage());
        }
    }

    private ExitCode follow(ObserverOptions server, ClusterConfig node, GenerationBootstrap generation)
            throws IOException, InterruptedException {
        ServerCopy copy = new ServerCopy();
        try (var _ = ObserverClient.start(server, ObserverSubscription.EVERYTHING.withoutEvents(), copy)) {
            Optional<String> problem = copy.awaitSnapshot();
            if (problem.isPresent()) {
                return fail(ExitCode.NO_CONNECTION, problem.get() + " Nothing was changed.");
            }
            textOut()
                    .line(
                            "Following the locks of " + server.address()
                                    + ". Stop that server now, with SIGTERM or Ctrl-C, and make sure that nothing restarts it.");
            return beginWith(copy.awaitEnd(), node, generation);
        }
    }

    private ExitCode beginWith(ServerCopy.Result copy, ClusterConfig node, GenerationBootstrap generation)
            throws IOException {
        Optional<String> doubt = copy.doubt();
        textOut()
                .line("Kept: the server's " + (doubt.isEmpty() ? "final state" : "state as last seen") + "; holders: "
                        + copy.holders().size() + "; highest fencing token: " + copy.highestToken() + ".");
        try {
            ExitCode done = begin(
                    node, generation, copy.holders(), copy.highestToken() + (doubt.isEmpty() ? 0 : TOKEN_SAFETY_GAP));
            return doubt.map(this::unconfirmed).orElse(done);
        } catch (IOException failed) {
            throw new IOException(
                    "The server's locks cannot be written to " + node.dataDirectory() + " (" + failed.getMessage()
                            + "). If that server has a data directory, restart it and run this command again."
                            + " Otherwise its locks are lost: wait for the longest lease, and then run this command"
                            + " without --from.",
                    failed);
        }
    }

    private ExitCode unconfirmed(String doubt) {
        return fail(
                ExitCode.UNCHECKED,
                "The server did not confirm its final state, so its last grants and releases may be missing. " + doubt
                        + "\nIf the server is still running, empty this node's data directory and run this command"
                        + " again.\nIf no client could reach the server since this command began, nothing is"
                        + " missing.\nOtherwise wait for the longest lease after the server stopped before you"
                        + " start this node.");
    }
}
