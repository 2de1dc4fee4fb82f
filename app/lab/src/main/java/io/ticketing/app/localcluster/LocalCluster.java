package io.ticketing.app.localcluster;

import io.ticketing.app.words.AppProblem;
import io.ticketing.observer.ObserverToken;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** All nodes of a cluster as processes of this machine. Thread-safe. */
public final class LocalCluster implements AutoCloseable {
    private static final long STOP_SECONDS = 10;

    private final ClusterPlan plan;
    private final List<LocalNode> nodes;
    private volatile Optional<LocalNetwork> network = Optional.empty();

    /** Nothing runs yet. */
    public LocalCluster(ClusterPlan plan, NodeEvents events) {
        this(plan, events, Signals::byProgram);
    }

    LocalCluster(ClusterPlan plan, NodeEvents events, Signals signals) {
        this.plan = plan;
        this.nodes = plan.slots()
                .mapToObj(slot -> new LocalNode(plan, slot, events, signals))
                .toList();
    }

    /** What it is. */
    public ClusterPlan plan() {
        return plan;
    }

    /** The node at this slot. */
    public LocalNode node(int slot) {
        return nodes.get(slot);
    }

    /**
     * Starts every node, if all ports are free.
     *
     * @throws IOException with a sentence for people; nothing runs then
     */
    public void start() throws IOException {
        List<HostPort> taken = taken(plan);
        if (!taken.isEmpty()) {
            throw new ProblemException(AppProblem.of(
                    "cluster.taken", taken.stream().map(HostPort::toString).collect(Collectors.joining(", "))));
        }
        Files.createDirectories(plan.directory());
        if (plan.cuttable()) {
            layNetwork();
        }
        for (LocalNode node : nodes) {
            node.start();
        }
    }

    /** Gives each node a disk that can be made slow or full; before the start. */
    public void useFaultyDisks() throws IOException {
        for (LocalNode node : nodes) {
            node.useFaultyDisk();
        }
    }

    private void layNetwork() throws IOException {
        LocalNetwork laid = LocalNetwork.of(plan);
        network = Optional.of(laid);
        nodes.forEach(node -> node.reachOthersVia(laid.detours(node.slot())));
    }

    /** What can be cut, once it is started as a plan that says so. */
    public Optional<LocalNetwork> network() {
        return network;
    }

    /** What a plan needs and something else has. */
    static List<HostPort> taken(ClusterPlan plan) {
        return plan.addresses().filter(LocalCluster::isTaken).toList();
    }

    private static boolean isTaken(HostPort address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(address.host(), address.port()));
            return false;
        } catch (IOException taken) {
            return true;
        }
    }

    /**
     * Waits until all nodes follow one leader and have caught up with it.
     *
     * @throws IOException with a sentence for people, if they do not within the time
     */
    public void awaitWhole(ObserverToken token, Duration patience) throws IOException, InterruptedException {
        CaughtUpCheck check = new CaughtUpCheck(plan.size());
        try (LeaderWatch _ = LeaderWatch.open(plan.observers(), token, plan.tls(), check)) {
            if (!check.await(patience)) {
                throw new ProblemException(
                        AppProblem.of("cluster.late", patience.toSeconds(), check.missing(), plan.directory()));
            }
        }
    }

    /** Stops every node, and kills those that do not stop within some seconds. Waits for that. */
    @Override
    public void close() {
        nodes.forEach(LocalCluster::stop);
        try {
            for (LocalNode node : nodes) {
                if (!node.awaitEnd(STOP_SECONDS)) {
                    node.kill();
                    var _ = node.awaitEnd(STOP_SECONDS);
                }
            }
        } catch (InterruptedException hurried) {
            nodes.forEach(LocalNode::kill);
            Thread.currentThread().interrupt();
        } finally {
            network.ifPresent(LocalNetwork::close);
        }
    }

    /** A paused node, whoever paused it, hears of nothing until it goes on. */
    private static void stop(LocalNode node) {
        try {
            node.resume();
        } catch (IOException cannot) {
            // Then it was not paused from here either; one that stays still is killed in the end.
        }
        node.stop();
    }
}
