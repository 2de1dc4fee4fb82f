package io.ticketing.benchmarks.comparison;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.benchmarks.LaunchedNodes;
import io.ticketing.benchmarks.Loopback;
import io.ticketing.benchmarks.ServerProcesses;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.OwnerSource;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** Runs servers that speak our protocol in separate processes, and uses them with our low-level client. */
final class TicketingLocks implements ComparedLocks {
    static final String WIRE = "0.4";
    static final int WAIT_SECONDS = 30;
    static final int LEASE_SECONDS = 30;
    private static final int NODES = 3;
    private static final int FIRST_PORT = 23_225;
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(90);

    private final String name;
    private final Runnable stopServers;
    private final NettyTicketingClient client;
    private final OwnerSource owners = new OwnerSource(new Random());
    private final List<KeySet> keys = ContendedLoad.KEY_NAMES.stream()
            .map(name -> KeySet.of(Key.of(name)))
            .toList();

    private TicketingLocks(String name, ClientOptions options, Runnable stopServers) {
        this.name = name;
        this.stopServers = stopServers;
        this.client = NettyTicketingClient.open(options);
    }

    static TicketingLocks plain(String launcher) throws IOException {
        return singleServer("Ticketing", launcher);
    }

    static TicketingLocks withoutMonitor(String launcher) throws IOException {
        return singleServer("Ticketing without its monitor", launcher, "--monitor=off");
    }

    static TicketingLocks inMemory(String launcher) throws IOException {
        return singleServer("Ticketing, in memory", launcher, "--in-memory");
    }

    static TicketingLocks withDataDirectory(String launcher, Path directory) throws IOException {
        return singleServer(
                "Ticketing, every reply on disk",
                launcher,
                "--data-dir",
                directory.resolve("ticketing").toString());
    }

    private static TicketingLocks singleServer(String name, String launcher, String... flags) throws IOException {
        ServerProcesses servers = new ServerProcesses();
        HostPort address = servers.launchServer(launcher, WIRE, flags);
        printCacheOf(name, servers.latest());
        return new TicketingLocks(name, ClientOptions.to(address), servers::close);
    }

    /** Starts a minimal leader and follower, which show what two flushes and two round trips alone cost. */
    static TicketingLocks floor(Path directory) throws IOException {
        ServerProcesses servers = new ServerProcesses();
        HostPort leader = servers.startReplicatedResponder(WIRE, directory);
        return new TicketingLocks("Minimal replicated server", ClientOptions.to(leader), servers::close);
    }

    /**
     * Starts three nodes through a launcher, and returns when all have joined the cluster.
     *
     * @param index how many such clusters run already
     */
    static TicketingLocks launched(String name, String launcher, int index, Path directory)
            throws IOException, InterruptedException {
        ClusterPlan plan =
                planOf(FIRST_PORT + NODES * index, Files.createDirectory(directory.resolve("build-" + (index + 1))));
        Loopback.checkFree(plan.addresses().toList());
        MemberProcesses members = new MemberProcesses();
        for (int slot = 0; slot < NODES; slot++) {
            ProcessBuilder node = LaunchedNodes.command(launcher, plan, slot);
            // A clone without a start-up cache would otherwise make one during the rounds.
            node.environment().put("TICKETING_REHEARSE", "off");
            members.startListening(node, plan.raft(slot), plan.logFile(slot));
        }
        printCacheOf(name, members.latest());
        try {
            new LocalCluster(plan, new NodeEvents() {}).awaitCaughtUp(ObserverToken.NONE, STARTUP_TIMEOUT);
        } catch (IOException notReady) {
            throw new IOException(
                    "The nodes of " + name + " did not form a cluster. Their output is in " + plan.directory() + ".",
                    notReady);
        }
        return new TicketingLocks(name, plan.clientOptions(), members::close);
    }

    private static void printCacheOf(String name, Process server) {
        LaunchedNodes.cacheOptionOf(server)
                .ifPresent(option -> System.out.println(name + " runs with " + option + "."));
    }

    private static ClusterPlan planOf(int firstPort, Path directory) {
        IdentityFingerprint fingerprint = IdentityFingerprint.parse("5".repeat(64));
        return new ClusterPlan(NODES, List.of(WireVersion.V0_4), firstPort, directory, fingerprint);
    }

    /** Connects to nodes that another process runs. */
    static TicketingLocks connect(ClientOptions options) {
        return new TicketingLocks("Ticketing", options, () -> {});
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public long acquire(int key) throws InterruptedException {
        AcquireRequest request = new AcquireRequest(keys.get(key), WAIT_SECONDS, LEASE_SECONDS, owners.next());
        AcquireOutcome outcome = ComparedLocks.await(client.acquire(request));
        if (outcome instanceof AcquireOutcome.Granted granted) {
            return granted.fencingToken();
        }
        throw new IllegalStateException("Not granted: " + outcome);
    }

    @Override
    public void release(int key, long fencingToken) throws InterruptedException {
        ReleaseOutcome outcome = ComparedLocks.await(client.release(new ReleaseRequest(keys.get(key), fencingToken)));
        if (!(outcome instanceof ReleaseOutcome.Released)) {
            throw new IllegalStateException("Not released: " + outcome);
        }
    }

    @Override
    public void close() {
        client.close();
        stopServers.run();
    }
}
