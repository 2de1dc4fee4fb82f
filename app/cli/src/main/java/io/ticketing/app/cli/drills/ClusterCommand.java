package io.ticketing.app.cli.drills;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.NamesSetting;
import io.ticketing.app.cli.base.SettingOptions;
import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.LeaderWatch;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.app.operations.platform.log.ProcessOutput;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.SettingValues;
import io.ticketing.shell.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** Implements {@code ticketing cluster}. */
@CommandLine.Command(
        name = "cluster",
        modelTransformer = ClusterCommand.Options.class,
        description = {
            "Run a cluster on this machine, with one process for each node.",
            "Ctrl-C or SIGTERM stops all nodes. When one node exits, the output says how to start it again.",
            "Give acquire and release the --server list from the output. On wire 0.4, all clients and the console also"
                    + " need the fingerprint from its export line."
        },
        footer = {
            "  ticketing cluster --wire 0.3",
            "  ticketing cluster --nodes 5 --wire 0.3,0.4 --port 6000 --data-dir ./data"
        })
public final class ClusterCommand extends BaseCommand {
    @Mixin
    private LocalClusterOption option = new LocalClusterOption();

    @CommandLine.Option(
            names = "--consecutive-tokens",
            description = "Number the fencing tokens 1, 2, 3, which is easier to read. They then begin again in each"
                    + " new cluster, so a resource that remembers a token refuses writes.")
    private boolean hasConsecutiveTokens;

    private static final long POLL_MILLIS = 200;

    /** The nodes that have exited. This set is also the lock that keeps a node from starting while all are stopped. */
    private final Set<Integer> exited = new HashSet<>();

    private final AtomicBoolean stopping = new AtomicBoolean();
    private volatile ExitCode exitCode = ExitCode.OK;

    /** Adds the settings of the certificates and of the built-in monitor. */
    static final class Options extends SettingOptions {
        Options() {
            super(Stream.concat(
                            CertificateOptions.ROWS.stream(), Stream.of(ServerSettings.MONITOR, ServerSettings.NAMES))
                    .toList());
        }
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        Optional<IdentityFingerprint> given = environmentTokens().identity();
        ClusterPlan plan = CertificateOptions.applyTo(option.plan(given), serverFlags())
                .withNodeFlags(monitorFlags())
                .withNodeFlags(hasConsecutiveTokens ? List.of(ServerSettings.CONSECUTIVE_TOKENS.flag()) : List.of());
        ProcessOutput.neverWait();

        LocalCluster cluster = option.cluster(plan, new NodePrinter(plan));
        try {
            cluster.start();
        } catch (IOException refused) {
            option.cleanUp(plan);
            return fail(ExitCode.USAGE, String.valueOf(refused.getMessage()));
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(cluster), "ticketing-stop"));
        printConnectionInfo(plan, given.isEmpty());
        watchLeaders(plan);
        restartOnRequest(cluster);
        exitCode = ExitCode.BROKEN;
        return fail(exitCode, "All nodes have exited. Their last output above shows why.");
    }

    /** The nodes of a test cluster have no monitor unless a flag says so. They check its value themselves. */
    private List<String> monitorFlags() {
        SettingValues settings = SettingValues.of(serverFlags(), System.getenv());
        NamesSetting.check(settings, warning -> warn(warning.toString())).ifPresent(problem -> {
            throw usageError(problem.toString());
        });
        List<String> flags = new ArrayList<>();
        flags.add(ServerSettings.MONITOR.flag() + "=" + settings.text(ServerSettings.MONITOR));
        settings.find(ServerSettings.NAMES).ifPresent(file -> flags.add(ServerSettings.NAMES.flag() + "=" + file));
        return flags;
    }

    /**
     * Starts each exited node whose start file appears, and returns when all nodes have exited. A file can be created
     * from any terminal, whereas reading a key would suspend a command that runs in the background.
     */
    private void restartOnRequest(LocalCluster cluster) throws InterruptedException {
        synchronized (exited) {
            while (exited.size() < cluster.plan().size()) {
                exited.wait(POLL_MILLIS);
                for (int slot : List.copyOf(exited)) {
                    if (!stopping.get()
                            && startFile(cluster.plan(), slot).toFile().delete()) {
                        restart(cluster, slot);
                    }
                }
            }
        }
    }

    private void restart(LocalCluster cluster, int slot) {
        try {
            cluster.node(slot).start();
            exited.remove(slot);
        } catch (IOException failed) {
            warn("Node " + slot + " could not be started (" + failed + "). " + howToStart(cluster.plan(), slot));
        }
    }

    private static Path startFile(ClusterPlan plan, int slot) {
        return plan.directory().resolve("start-node-" + slot);
    }

    private static String howToStart(ClusterPlan plan, int slot) {
        String file = startFile(plan, slot).toString();
        String how = Shell.local() == Shell.POSIX
                ? Shell.POSIX.line("touch", file)
                : "echo start > " + Shell.WINDOWS.line(file);
        return "To start node " + slot + " again, create this file from another terminal: " + how;
    }

    private void printConnectionInfo(ClusterPlan plan, boolean newIdentity) {
        textOut().line("data in " + plan.directory() + (option.isTemporary() ? ", removed at the end" : ""));
        if (newIdentity) {
            Shell.local()
                    .assignments(
                            IdentityFingerprint.VARIABLE, plan.fingerprint().toString())
                    .forEach(textOut()::line);
        }
        plan.wires()
                .forEach(wire -> textOut()
                        .line("clients of wire " + wire.label() + ": "
                                + Shell.local().line("--server", plan.addressList(wire))));
    }

    private void watchLeaders(ClusterPlan plan) {
        var _ = LeaderWatch.open(
                plan.observers(),
                environmentTokens().observerToken(),
                plan.tls(),
                (slot, term, _) -> textOut().line("node " + slot + " leads, term " + term));
    }

    /**
     * Runs in the shutdown hook. It halts the JVM itself, so that a requested stop exits with code 0 instead of 128 +
     * the signal number. The hook also runs when the command has ended by itself.
     */
    private void stop(LocalCluster cluster) {
        synchronized (exited) {
            stopping.set(true);
        }
        cluster.close();
        option.cleanUp(cluster.plan());
        ProcessOutput.halt(exitCode.number(), () -> textOut().line("stopped"));
    }

    /** Prints a line when a node starts to serve or exits. */
    private final class NodePrinter implements NodeEvents {
        private final ClusterPlan plan;

        NodePrinter(ClusterPlan plan) {
            this.plan = plan;
        }

        @Override
        public void onServing(int slot, long pid) {
            textOut().line("node " + slot + " serves, process " + pid);
        }

        @Override
        public void onExit(int slot, int exitCode, List<String> lastLines) {
            if (!stopping.get()) {
                lastLines.forEach(line -> errors().line("node " + slot + "> " + line));
                errors().line("ticketing: node " + slot + " exited with code " + exitCode
                        + ". The other nodes are not stopped.");
                synchronized (exited) {
                    // A file that was created while the node ran, or in an earlier run, does not ask for this start.
                    var _ = startFile(plan, slot).toFile().delete();
                    exited.add(slot);
                    if (exited.size() < plan.size()) {
                        errors().line("ticketing: " + howToStart(plan, slot));
                    }
                }
            }
        }
    }
}
