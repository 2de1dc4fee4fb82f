package io.ticketing.app.cli.drills;

import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.app.cli.base.arguments.PathArgument;
import io.ticketing.app.drills.cluster.ClusterIdentity;
import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.DataRemoval;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that describe a local cluster, as a picocli mixin. */
final class LocalClusterOption extends CommandPart {
    private static final int HIGHEST_PORT = 65_535 - ClusterPlan.HIGHEST_OFFSET;

    @Option(
            names = "--nodes",
            paramLabel = "3|5",
            defaultValue = "3",
            description = "The number of nodes (default: 3).")
    private int nodes;

    @Option(
            names = "--wire",
            paramLabel = "WIRE",
            split = ",",
            defaultValue = "0.4",
            description = "The version of the client protocol: 0.3, 0.4, or both separated by a comma. The second one"
                    + " uses the client ports + 10 (default: ${DEFAULT-VALUE}).")
    private List<WireVersion> wires = new ArrayList<>();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "5225",
            description =
                    "The client port of the first node. The other nodes use the following ports. Observer ports are"
                            + " 100 higher, and Raft ports 200 higher (default: ${DEFAULT-VALUE}).")
    private int port;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            converter = PathArgument.DataDirectory.class,
            description = "The directory for the nodes' data (default: a temporary directory that is deleted when the"
                    + " cluster stops).")
    private @Nullable Path directory;

    /**
     * Validates the options and returns the cluster's configuration. It creates an identity fingerprint and a temporary
     * directory if none were given.
     */
    ClusterPlan plan(Optional<IdentityFingerprint> identity) {
        return plan(identity, nodes, wires.stream().distinct().toList());
    }

    /** Is the same as {@link #plan(Optional)}, but with this size and these protocol versions. */
    ClusterPlan plan(Optional<IdentityFingerprint> identity, int size, List<WireVersion> spoken) {
        requireSize(size);
        if (port < 1 || port > HIGHEST_PORT) {
            throw usageError("--port must be from 1 to " + HIGHEST_PORT
                    + ", which leaves room for the cluster's other ports, not " + port + ".");
        }
        Path data = directory();
        return new ClusterPlan(size, spoken, port, data, identity.orElseGet(() -> identityOf(data)));
    }

    private void requireSize(int size) {
        if (size != 3 && size != 5) {
            throw usageError("A cluster must have 3 or 5 nodes, not " + size + ".");
        }
    }

    /** Validates the cluster's size, and returns it. */
    int nodes() {
        requireSize(nodes);
        return nodes;
    }

    int nodesOr(int otherwise) {
        return isGiven("--nodes") ? nodes : otherwise;
    }

    /** Returns the one protocol version that the user asked for, or this one. */
    WireVersion wireOr(WireVersion otherwise) {
        if (wires.stream().distinct().count() > 1) {
            throw usageError("An application gets the addresses of one wire. Use --wire 0.3 or --wire 0.4.");
        }
        return isGiven("--wire") ? wires.getFirst() : otherwise;
    }

    /** Creates the cluster without starting it. Temporary data is deleted even if this process is killed. */
    LocalCluster cluster(ClusterPlan plan, NodeEvents events) {
        LocalCluster cluster = new LocalCluster(plan, events);
        if (isTemporary()) {
            cluster.deleteDataIfKilled();
        }
        return cluster;
    }

    private Path directory() {
        try {
            return directory == null
                    ? Files.createTempDirectory("ticketing-cluster-")
                    : Files.createDirectories(directory).toAbsolutePath();
        } catch (IOException failed) {
            throw usageError("The data directory cannot be created (" + failed + "). Choose another with --data-dir.");
        }
    }

    private IdentityFingerprint identityOf(Path data) {
        try {
            return ClusterIdentity.loadOrCreate(data);
        } catch (IOException failed) {
            throw usageError(String.valueOf(failed.getMessage()));
        }
    }

    /** Returns whether the data is deleted when the cluster stops. */
    boolean isTemporary() {
        return directory == null;
    }

    /** Deletes the data directory if it is temporary, and warns if that fails. Call it after the nodes have exited. */
    void cleanUp(ClusterPlan plan) {
        if (!isTemporary()) {
            return;
        }
        try {
            DataRemoval.deleteRecursively(plan.directory());
        } catch (IOException failed) {
            warn(plan.directory() + " could not be deleted (" + failed + "). Delete it by hand.");
        }
    }
}
