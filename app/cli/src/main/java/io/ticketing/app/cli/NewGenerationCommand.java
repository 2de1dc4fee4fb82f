package io.ticketing.app.cli;

import io.ticketing.observer.ObserverToken;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ClusterFlags;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.lock.Held;
import io.ticketing.server.raft.NewGeneration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** What {@code members found} and {@code members recover} share: they run on a stopped node, name what is lost, and ask. */
abstract class NewGenerationCommand extends BaseCommand {
    @ParentCommand
    private MembersCommand members = new MembersCommand();

    @Option(names = "--config", paramLabel = "FILE", description = "The node's YAML file, as for serve.")
    private @Nullable Path config;

    @Option(
            names = ClusterFlags.SELF,
            paramLabel = "HOST:PORT",
            description = "The node's client address, as for serve.")
    private @Nullable String self;

    @Option(names = ClusterFlags.DATA_DIRECTORY, paramLabel = "DIR", description = "The node's data, as for serve.")
    private @Nullable String dataDirectory;

    @Option(
            names = "--above",
            paramLabel = "TOKEN",
            converter = UnsignedArgument.class,
            description =
                    "New fencing tokens lie above this one too: the highest that any resource has seen. Needed with"
                            + " --consecutive-tokens, or if a clock was wrong.")
    private long aboveToken;

    @Option(names = "--yes", description = "Do not ask.")
    private boolean yes;

    @Mixin
    private TokenOption tokens = new TokenOption();

    /** Does it for this node, which has this observer token; the exception has a sentence for people. */
    abstract ExitCode run(ClusterConfig node, ObserverToken token) throws IOException, InterruptedException;

    @Override
    final ExitCode run() throws InterruptedException {
        if (aboveToken < 0) {
            throw wrong("--above leaves too few fencing tokens; name one below 2^63.");
        }
        ServerFlags flags = new ServerFlags(List.of(), Optional.empty(), Map.of(), tokens.files())
                .withTls(members.tls())
                .withCluster(members.flags(Optional.ofNullable(self), Optional.ofNullable(dataDirectory)));
        try {
            return switch (ServerConfigReader.read(Optional.ofNullable(config), System.getenv(), flags)) {
                case ConfigOutcome.Invalid invalid -> {
                    invalid.problems().forEach(problem -> errors().line("ticketing: " + problem));
                    yield ExitCode.USAGE;
                }
                case ConfigOutcome.Valid valid ->
                    run(
                            valid.config()
                                    .cluster()
                                    .orElseThrow(() -> wrong(
                                            "Name the node as for serve: with --config, or with --self and --peers.")),
                            valid.config().observerToken());
            };
        } catch (IOException failed) {
            return fail(ExitCode.USAGE, String.valueOf(failed.getMessage()));
        }
    }

    /** Says what is lost, and asks unless told not to. */
    final boolean isConfirmed(String loss) {
        words().line("Lost: " + loss);
        words().line("Other nodes that have data must be stopped, and emptied before they start again.");
        if (!yes) {
            errors().line("Type yes to go on:");
        }
        return yes || "yes".equalsIgnoreCase(StandardStreams.readLine().strip());
    }

    final ExitCode declined() {
        return fail(ExitCode.DECLINED, "Nothing was changed.");
    }

    /** Writes the history, whose tokens also lie above {@code highestToken}, and says what to do next. */
    final ExitCode begin(ClusterConfig node, NewGeneration history, List<Held> holders, long highestToken)
            throws IOException {
        history.write(holders, Math.max(highestToken, aboveToken))
                .ifPresent(kept -> words().line("The data of before are kept in " + kept + "."));
        words().line("The node at slot " + node.slot() + " is the cluster's only member now. Start it, start the others"
                + " empty and with --join, and take them in:");
        for (int slot = 0; slot < node.nodes().size(); slot++) {
            if (slot != node.slot()) {
                words().line("  ticketing members add " + slot + " "
                        + node.nodes().get(slot).raft());
            }
        }
        return ExitCode.OK;
    }
}
