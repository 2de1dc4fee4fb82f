package io.ticketing.app.cli.drills;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.LeaderWatch;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.app.operations.platform.log.ProcessOutput;
import io.ticketing.protocol.IdentityFingerprint;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** Implements {@code ticketing cluster}. */
@CommandLine.Command(
        name = "cluster",
        modelTransformer = CertificateOptions.class,
        description = {
            "Run a cluster on this machine, with one process for each node.",
            "Ctrl-C or SIGTERM stops all nodes."
        },
        footer = {"  ticketing cluster", "  ticketing cluster --nodes 5 --wire 0.3,0.4 --port 6000 --data-dir ./data"})
public final class ClusterCommand extends BaseCommand {
    @Mixin
    private LocalClusterOption option = new LocalClusterOption();

    private final AtomicBoolean stopping = new AtomicBoolean();
    private volatile ExitCode exitCode = ExitCode.OK;

    @Override
    protected ExitCode run() throws InterruptedException {
        Optional<IdentityFingerprint> given = environmentTokens().identity();
        ClusterPlan plan = CertificateOptions.applyTo(option.plan(given), serverFlags());
        ProcessOutput.neverWait();
        CountDownLatch living = new CountDownLatch(plan.size());
        LocalCluster cluster = option.cluster(plan, new NodePrinter(living));
        try {
            cluster.start();
        } catch (IOException refused) {
            option.cleanUp(plan);
            return fail(ExitCode.USAGE, String.valueOf(refused.getMessage()));
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(cluster), "ticketing-stop"));
        printConnectionInfo(plan, given.isEmpty());
        watchLeaders(plan);
        living.await();
        exitCode = ExitCode.BROKEN;
        return fail(exitCode, "All nodes have exited. Their last output above shows why.");
    }

    private void printConnectionInfo(ClusterPlan plan, boolean newIdentity) {
        textOut().line("data in " + plan.directory() + (option.isTemporary() ? ", removed at the end" : ""));
        if (newIdentity) {
            textOut().line("export " + IdentityFingerprint.VARIABLE + "=" + plan.fingerprint());
        }
        plan.wires().forEach(wire -> textOut()
                .line("clients of wire " + wire.label() + ": --server " + plan.addressList(wire)));
    }

    private void watchLeaders(ClusterPlan plan) {
        var _ = LeaderWatch.open(
                plan.observers(), environmentTokens().observerToken(), plan.tls(), (slot, term, _) -> textOut()
                        .line("node " + slot + " leads, term " + term));
    }

    /**
     * Runs in the shutdown hook. It halts the JVM itself, so that a requested stop exits with code 0 instead of 128 +
     * the signal number. The hook also runs when the command has ended by itself.
     */
    private void stop(LocalCluster cluster) {
        stopping.set(true);
        cluster.close();
        option.cleanUp(cluster.plan());
        ProcessOutput.halt(exitCode.number(), () -> textOut().line("stopped"));
    }

    /** Prints a line when a node starts to serve or exits. */
    private final class NodePrinter implements NodeEvents {
        private final CountDownLatch living;

        NodePrinter(CountDownLatch living) {
            this.living = living;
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
                living.countDown();
            }
        }
    }
}
