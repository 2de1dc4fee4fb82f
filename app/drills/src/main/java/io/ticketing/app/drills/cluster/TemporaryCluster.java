package io.ticketing.app.drills.cluster;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.observer.ObserverToken;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A local cluster on free ports, whose data is deleted when it is closed. */
public final class TemporaryCluster implements AutoCloseable {
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(90);
    private static final int FIRST_PORT = 15_225;
    private static final int SEARCHED_PORTS = 4_775;
    private static final int PORTS = 10;

    private final LocalCluster cluster;
    private final Thread atExit = new Thread(this::end, "ticketing-stop");

    private TemporaryCluster(LocalCluster cluster) {
        this.cluster = cluster;
        cluster.deleteDataIfKilled();
    }

    /**
     * Starts a cluster for this protocol version, with a network and disks that can be made to fail. Clients of version
     * 0.3 need not know the cluster's identity fingerprint.
     *
     * @throws IOException with a message for the user; no node is left running
     */
    public static TemporaryCluster start(int size, WireVersion wire) throws IOException {
        return start(size, wire, List.of());
    }

    /** Does the same as {@link #start(int, WireVersion)}, and gives each node these further arguments. */
    public static TemporaryCluster start(int size, WireVersion wire, List<String> nodeFlags) throws IOException {
        ClusterPlan plan = freePlan(
                        size, List.of(wire), FIRST_PORT, true, Files.createTempDirectory("ticketing-cluster-"))
                .withNodeFlags(nodeFlags);
        TemporaryCluster started = new TemporaryCluster(new LocalCluster(plan, new NodeEvents() {}));
        Runtime.getRuntime().addShutdownHook(started.atExit);
        try {
            started.cluster.useFaultyDisks();
            started.cluster.start();
            return started;
        } catch (IOException cannot) {
            started.close();
            throw cannot;
        }
    }

    /**
     * Returns a cluster configuration whose ports are currently free, with a new random identity fingerprint.
     *
     * @param firstPort where the search for free ports begins
     * @param directory the directory for the nodes' data
     * @throws IOException with a message for the user, if there are no free ports
     */
    public static ClusterPlan freePlan(
            int size, List<WireVersion> wires, int firstPort, boolean cuttable, Path directory) throws IOException {
        IdentityFingerprint fingerprint = ClusterIdentity.random();
        int lastPort = firstPort + SEARCHED_PORTS;
        for (int port = firstPort; port < lastPort; port += PORTS) {
            ClusterPlan plain = new ClusterPlan(size, wires, port, directory, fingerprint);
            ClusterPlan plan = cuttable ? plain.withCuts() : plain;
            if (LocalCluster.taken(plan).isEmpty()) {
                return plan;
            }
        }
        throw new ProblemException(AppProblem.of("cluster.noports", firstPort, lastPort));
    }

    public LocalCluster cluster() {
        return cluster;
    }

    /**
     * Waits until all nodes follow one leader.
     *
     * @throws IOException with a message for the user, if that takes more than 90 seconds or a node has exited
     */
    public void awaitCaughtUp() throws IOException, InterruptedException {
        cluster.awaitCaughtUp(ObserverToken.NONE, CATCH_UP_TIMEOUT);
    }

    /** Stops the nodes, waits for them to exit, and deletes their data. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        end();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException exiting) {
            // Shutdown has begun. The hook repeats the cleanup, which is harmless.
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void end() {
        cluster.close();
        try {
            DataRemoval.deleteRecursively(cluster.plan().directory());
        } catch (IOException left) {
            // The operating system cleans up its temporary directory.
        }
    }
}
