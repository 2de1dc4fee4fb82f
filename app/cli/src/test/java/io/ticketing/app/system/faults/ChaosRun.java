package io.ticketing.app.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.drills.cluster.LeaderWatch;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.LocalNetwork;
import io.ticketing.app.drills.cluster.LocalNode;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.results.DrillPlan;
import io.ticketing.app.drills.run.Histories;
import io.ticketing.app.drills.run.Load;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.history.History;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Runs three node processes and lock traffic, for tests that inject faults into nodes. It records every request and
 * reply of the workers, and checks them against the lock guarantees at the end.
 */
final class ChaosRun implements AutoCloseable {
    static final int LEASE_SECONDS = 2;

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(3);
    private static final int WAIT_SECONDS = 10;
    private static final int KEYS = 4;
    private static final int WORKERS = 8;
    private static final int STUBBORN_WORKERS = 4;

    private final Random random;
    private final ClusterPlan plan;
    private final LocalCluster cluster;
    private final LeaderWatch watch;
    private final List<NettyTicketingClient> clients = new ArrayList<>();
    private final List<Load> loads = new ArrayList<>();
    private final Map<Integer, Long> processIds = new ConcurrentHashMap<>();
    private final Map<Integer, End> ends = new ConcurrentHashMap<>();
    private final Queue<LeaderReport> leaderReports = new ConcurrentLinkedQueue<>();
    private final LateGrants lateGrants = new LateGrants();
    private volatile int leader = -1;
    private volatile long lastStartNanos;

    record End(int exitCode, List<String> lastLines) {}

    /** A report from the node at this slot that it is the leader. */
    record LeaderReport(int slot, long atNanos) {}

    private ChaosRun(Path directory, int round, UnaryOperator<ClusterPlan> change)
            throws IOException, InterruptedException {
        random = new Random(round);
        plan = FreePorts.planOn(List.of(WireVersion.V0_4, WireVersion.V0_3), directory, change);
        cluster = new LocalCluster(plan, new Notes());
        watch = LeaderWatch.open(plan.observers(), ObserverToken.NONE, plan.tls(), new Leaders());
        try {
            cluster.start();
            awaitCaughtUp();
        } catch (IOException | InterruptedException failed) {
            close();
            throw failed;
        }
    }

    /** Starts the nodes and the load, and returns once all nodes have caught up and locks are being granted. */
    static ChaosRun begin(Path directory, int round) throws IOException, InterruptedException {
        return begin(new ChaosRun(directory, round, UnaryOperator.identity()));
    }

    /** Starts a run as {@link #begin} does, with links between the nodes and to their clients that can be cut. */
    static ChaosRun beginWithCuts(Path directory, int round) throws IOException, InterruptedException {
        return begin(new ChaosRun(directory, round, ClusterPlan::withCuts));
    }

    private static ChaosRun begin(ChaosRun chaos) {
        chaos.load(chaos.plan.clients(), WORKERS);
        chaos.awaitGrants();
        return chaos;
    }

    /** Returns the round numbers from 1 to {@code -Dticketing.failures.rounds}, which is 1 by default. */
    static Stream<Integer> rounds() {
        return Stream.iterate(1, round -> round + 1).limit(Integer.getInteger("ticketing.failures.rounds", 1));
    }

    private void load(List<HostPort> nodes, int workers) {
        DrillPlan what = new DrillPlan(
                Fault.BY_HAND, workers, KEYS, WAIT_SECONDS, LEASE_SECONDS, Duration.ZERO, Duration.ZERO, Duration.ZERO);
        NettyTicketingClient client = NettyTicketingClient.open(optionsTo(nodes).withoutRetry());
        clients.add(client);
        Load load = new Load(what, client, random, "", _ -> {});
        loads.add(load);
        load.start();
    }

    /** Adds workers that use the same keys but connect only to this node. */
    void addLoadOn(int slot) {
        load(List.of(plan.client(slot)), STUBBORN_WORKERS);
    }

    /** Returns a client that retries on its own while no node answers. */
    NettyTicketingClient patientClient() {
        NettyTicketingClient client = NettyTicketingClient.open(optionsTo(plan.clients()));
        clients.add(client);
        return client;
    }

    private ClientOptions optionsTo(List<HostPort> nodes) {
        return ClientOptions.to(nodes.getFirst()).withAddresses(nodes).withIdentity(Optional.of(plan.fingerprint()));
    }

    /** Returns the options of a client of each wire. */
    List<ClientOptions> bothWires() {
        List<HostPort> wire03 = plan.clients(WireVersion.V0_3);
        return List.of(
                optionsTo(plan.clients()), ClientOptions.to(wire03.getFirst()).withAddresses(wire03));
    }

    /** Returns the slot of the leader of the newest term. */
    int leader() {
        return leader;
    }

    LocalNode node(int slot) {
        return cluster.node(slot);
    }

    LocalNetwork network() {
        return cluster.network().orElseThrow();
    }

    Path dataOf(int slot) {
        return plan.directory().resolve("node-" + slot);
    }

    /** Returns the leadership reports since the previous call. Their times come from {@link System#nanoTime()}. */
    List<LeaderReport> leaderReports() {
        List<LeaderReport> taken = new ArrayList<>();
        for (LeaderReport report = leaderReports.poll(); report != null; report = leaderReports.poll()) {
            taken.add(report);
        }
        return taken;
    }

    /** Returns the {@link System#nanoTime()} at which any node most recently began to serve. */
    long lastStartNanos() {
        return lastStartNanos;
    }

    long processId(int slot) {
        return Optional.ofNullable(processIds.get(slot)).orElseThrow();
    }

    void awaitOtherLeaderThan(int slot) {
        await().atMost(PATIENCE).until(() -> leader != slot);
    }

    void awaitCaughtUp() throws IOException, InterruptedException {
        cluster.awaitCaughtUp(ObserverToken.NONE, PATIENCE);
    }

    /** Waits until this node's process has exited, for any reason. */
    void awaitStopped(int slot) {
        await().atMost(PATIENCE).until(() -> !node(slot).isRunning());
    }

    /** Restarts each node that has exited, as a service manager would, until all nodes have caught up. */
    void restartExitedNodes() throws IOException, InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            for (int slot = 0; slot < plan.size(); slot++) {
                cluster.node(slot).start();
            }
            try {
                cluster.awaitCaughtUp(ObserverToken.NONE, RECHECK_INTERVAL);
                return;
            } catch (IOException notYet) {
                if (System.nanoTime() > end) {
                    throw notYet;
                }
            }
        }
    }

    /** Waits until these nodes' processes have exited, and returns the exit code and final output of the last one. */
    End awaitEnd(int... slots) {
        End last = new End(0, List.of());
        for (int slot : slots) {
            await().atMost(PATIENCE).until(() -> ends.containsKey(slot));
            last = Optional.ofNullable(ends.remove(slot)).orElseThrow();
        }
        return last;
    }

    /** Waits for new grants, on average two for each worker. */
    void awaitGrants() {
        long enough = grants() + 2 * WORKERS;
        await().atMost(PATIENCE).until(() -> grants() >= enough);
    }

    long grants() {
        return loads.stream().mapToLong(Load::grants).sum();
    }

    /**
     * Stops the load, checks its requests and replies against the lock guarantees, and starts a new load once no
     * earlier lock is held.
     */
    void checkHistoryAndContinue() throws InterruptedException {
        checkHistory();
        loads.clear();
        TimeUnit.SECONDS.sleep(LEASE_SECONDS + 1);
        load(plan.clients(), WORKERS);
        awaitGrants();
    }

    /** Stops the load and checks its requests and replies against the lock guarantees. */
    History checkHistory() {
        loads.forEach(Load::close);
        History history = Histories.merge(loads.stream().map(Load::history).toList());
        System.out.println(history.operations().size() + " calls and returns were checked.");
        Histories.assertNoViolations(history);
        lateGrants.check(history);
        assertThat(history.operations()).isNotEmpty();
        return history;
    }

    @Override
    public void close() {
        loads.forEach(Load::close);
        clients.forEach(NettyTicketingClient::close);
        watch.close();
        cluster.close();
    }

    private final class Leaders implements LeaderWatch.Listener {
        @Override
        public void onLeader(int slot, long term, long atNanos) {
            leader = slot;
        }

        @Override
        public void onStatus(int slot, NodeFigures node, long atNanos) {
            if (node.getRole() == Role.ROLE_LEADER) {
                leaderReports.add(new LeaderReport(slot, atNanos));
            }
        }
    }

    private final class Notes implements NodeEvents {
        @Override
        public void onServing(int slot, long pid) {
            processIds.put(slot, pid);
            lastStartNanos = System.nanoTime();
        }

        @Override
        public void onExit(int slot, int exitCode, List<String> lastLines) {
            ends.put(slot, new End(exitCode, lastLines));
        }
    }
}
