package io.ticketing.app.cli.servers;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.SettingOptions;
import io.ticketing.app.cli.base.arguments.UnsignedArgument;
import io.ticketing.app.cli.base.terminal.StandardStreams;
import io.ticketing.observer.ObserverToken;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.raft.GenerationBootstrap;
import io.ticketing.shell.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/**
 * The base class of {@code members found} and {@code members recover}. Both run on a stopped node, print what will be
 * lost, and ask for confirmation.
 */
@CommandLine.Command(modelTransformer = NewGenerationCommand.Options.class)
abstract class NewGenerationCommand extends BaseCommand {

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The node's YAML configuration file, the same as for serve.")
    private @Nullable Path config;

    @Option(
            names = "--above",
            paramLabel = "TOKEN",
            converter = UnsignedArgument.class,
            description =
                    "Make all new fencing tokens higher than this one. Give the highest token that any resource has"
                            + " seen. This is needed with --consecutive-tokens, or if a clock was wrong.")
    private long aboveToken;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    /** Adds the server settings that these commands accept as options. */
    static final class Options extends SettingOptions {
        Options() {
            super(List.of(
                    ServerSettings.SELF,
                    ServerSettings.DATA_DIRECTORY,
                    ServerSettings.CLIENT_TOKEN_FILE,
                    ServerSettings.CLIENT_TOKENS_DIRECTORY,
                    ServerSettings.OBSERVER_TOKEN_FILE));
        }
    }

    /**
     * Runs the command for this node.
     *
     * @throws IOException with a message for the user
     */
    abstract ExitCode run(ClusterConfig node, ObserverToken token) throws IOException, InterruptedException;

    @Override
    protected final ExitCode run() throws InterruptedException {
        if (aboveToken < 0) {
            throw usageError("--above must be below 2^63, so that enough fencing tokens remain.");
        }

        try {
            return switch (ServerConfigReader.read(Optional.ofNullable(config), System.getenv(), serverFlags())) {
                case ConfigOutcome.Invalid invalid -> {
                    invalid.problems().forEach(problem -> errors().line("ticketing: " + problem));
                    yield ExitCode.USAGE;
                }
                case ConfigOutcome.Valid valid ->
                    run(
                            valid.config()
                                    .cluster()
                                    .orElseThrow(() ->
                                            usageError("No cluster node is configured. Identify the node as for serve:"
                                                    + " with --config, or with --self and --peers.")),
                            valid.config().observerToken());
            };
        } catch (IOException failed) {
            return fail(ExitCode.USAGE, String.valueOf(failed.getMessage()));
        }
    }

    /** Prints the data directory and what will be lost, and asks for confirmation unless {@code --yes} is given. */
    final boolean isConfirmed(ClusterConfig node, GenerationBootstrap generation, String loss) {
        textOut().line("Data directory: " + node.dataDirectory() + ". Start the node with the same directory.");
        textOut().line("Lost: " + loss);
        textOut()
                .line("Other nodes that have data must be stopped, and their data directories emptied before they"
                        + " restart.");
        if (!generation.unresponsiveSlots().isEmpty()) {
            warn("The ports of the slots " + generation.unresponsiveSlots()
                    + " are open, but do not answer this command. Any nodes running there would be shut"
                    + " down permanently and lose their locks. Give this command the nodes' TLS settings"
                    + " and fingerprint.");
        }
        if (!yes) {
            errors().line("Type yes to continue:");
        }
        return yes || "yes".equalsIgnoreCase(StandardStreams.readLine().strip());
    }

    final ExitCode declined() {
        return fail(ExitCode.DECLINED, "Nothing was changed.");
    }

    /**
     * Rewrites the node's data so that it is the only member of a restarted cluster (a new "generation"), and prints
     * the next steps. The new fencing tokens start above {@code highestToken} and {@code --above}.
     */
    final ExitCode begin(
            ClusterConfig node, GenerationBootstrap generation, List<InitialHolder> holders, long highestToken)
            throws IOException {
        generation
                .write(holders, Math.max(highestToken, aboveToken))
                .ifPresent(kept -> textOut().line("The previous data is kept in " + kept + "."));
        textOut()
                .line("The node at slot " + node.slot()
                        + " is the cluster's only member now. Start it, then start the other nodes with"
                        + " empty data directories and --join, and add them:");
        for (int slot = 0; slot < node.nodes().size(); slot++) {
            if (slot != node.slot()) {
                textOut()
                        .line("  "
                                + Shell.local()
                                        .line(
                                                "ticketing",
                                                "members",
                                                "add",
                                                Integer.toString(slot),
                                                node.nodes().get(slot).raft().toString()));
            }
        }
        return ExitCode.OK;
    }
}
