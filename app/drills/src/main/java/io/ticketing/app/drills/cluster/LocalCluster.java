package io.ticketing.app.drills.cluster;

import io.ticketing.app.operations.platform.process.CleanupGuard;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.observer.ObserverToken;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Runs all nodes of a cluster as processes on this machine. This class is thread-safe. */
public final class LocalCluster implements AutoCloseable {
    private static final long STOP_SECONDS = 10;
    private static final Duration EXIT_POLL = Duration.ofMillis(100);

    private final ClusterPlan plan;
    private final List<LocalNode> nodes;
    private volatile Optional<LocalNetwork> network = Optional.empty();
    private volatile Optional<Path> temporaryData = Optional.empty();
    private volatile Optional<CleanupGuard> guard = Optional.empty();

    /** Creates the cluster without starting it. */
    public LocalCluster(ClusterPlan plan, NodeEvents events) {
        this(plan, events, Signals::sendWithKill);
    }

    LocalCluster(ClusterPlan plan, NodeEvents events, Signals signals) {
        this.plan = plan;
        this.nodes = plan.slots()
                .mapToObj(slot -> new LocalNode(plan, slot, events, signals))
                .toList();
    }

    public ClusterPlan plan() {
        return plan;
    }

    public LocalNode node(int slot) {
        return nodes.get(slot);
    }

    /**
     * Starts every node, if all ports are free.
     *
     * @throws IOException with a message for the user, for example if a port is in use; in that case no node is started
     */
    public void start() throws IOException {
        List<HostPort> taken = taken(plan);
        if (!taken.isEmpty()) {
            throw new ProblemException(AppProblem.of(
                    "cluster.taken", taken.stream().map(HostPort::toString).collect(Collectors.joining(", "))));
        }
        Files.createDirectories(plan.directory());
        if (plan.cuttable()) {
            openNetwork();
        }
        CleanupGuard cleanup = guard.orElseGet(() -> CleanupGuard.start(temporaryData));
        guard = Optional.of(cleanup);
        for (LocalNode node : nodes) {
            node.useGuard(cleanup);
            node.start();
        }
    }

    /**
     * Has the data directory deleted if this process is killed while the cluster runs. The nodes end in that case
     * anyway, even if they are paused. Call it before {@link #start}.
     */
    public void deleteDataIfKilled() {
        temporaryData = Optional.of(plan.directory());
    }

    /** Returns the reason of each node that has exited without being asked to. */
    public List<NodeFailure> failures() {
        return nodes.stream().flatMap(node -> node.failure().stream()).toList();
    }

    /** Gives each node a disk that can be made slow or full. Call it before {@link #start}. */
    public void useFaultyDisks() throws IOException {
        for (LocalNode node : nodes) {
            node.useFaultyDisk();
        }
    }

    private void openNetwork() throws IOException {
        LocalNetwork laid = LocalNetwork.of(plan);
        network = Optional.of(laid);
        nodes.forEach(node -> node.reachOthersVia(laid.raftProxyAddresses(node.slot())));
    }

    /**
     * Returns the proxies at which traffic can be cut. The result is empty before the start, and if the cluster is
     * configured without proxies.
     */
    public Optional<LocalNetwork> network() {
        return network;
    }

    /** Returns the addresses that the cluster needs but that are already in use. */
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
     * Waits until all nodes follow one leader and have caught up with it, and returns the leader's slot.
     *
     * @throws IOException with a message for the user, on timeout or as soon as a node has failed
     */
    public int awaitCaughtUp(ObserverToken token, Duration patience) throws IOException, InterruptedException {
        CaughtUpCheck check = new CaughtUpCheck(plan.size());
        try (LeaderWatch _ = LeaderWatch.open(plan.observers(), token, plan.tls(), check)) {
            long startNanos = System.nanoTime();
            while (!check.await(EXIT_POLL)) {
                List<NodeFailure> failures = failures();
                if (!failures.isEmpty()) {
                    throw new ProblemException(failures.getFirst().problem());
                }
                if (System.nanoTime() - startNanos >= patience.toNanos()) {
                    throw new ProblemException(AppProblem.of(
                            "cluster.not.ready",
                            Formats.duration(patience),
                            check.missing(),
                            node(check.firstMissing()).lastOutput()));
                }
            }
            return check.leader();
        }
    }

    /** Stops every node and waits for it to exit. A node that does not exit within 10 seconds is killed. */
    @Override
    public void close() {
        nodes.forEach(LocalCluster::stop);
        try {
            for (LocalNode node : nodes) {
                if (!node.awaitExit(STOP_SECONDS)) {
                    node.kill();
                    var _ = node.awaitExit(STOP_SECONDS);
                }
            }
        } catch (InterruptedException hurried) {
            nodes.forEach(LocalNode::kill);
            Thread.currentThread().interrupt();
        } finally {
            network.ifPresent(LocalNetwork::close);
            guard.ifPresent(CleanupGuard::close);
            guard = Optional.empty();
        }
    }

    /** Resumes the node before stopping it, because a paused process does not handle SIGTERM. */
    private static void stop(LocalNode node) {
        try {
            node.resume();
        } catch (IOException cannot) {
            // Without a way to send signals, this process cannot have paused the node. A node that stays paused is
            // killed later.
        }
        node.stop();
    }
}
