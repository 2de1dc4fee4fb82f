package io.ticketing.app.system.manual;

import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ClusterNode;
import io.ticketing.server.config.ClusterTiming;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.PeerTls;
import io.ticketing.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Provides the servers that the examples name. They run in this process, with the default offsets between their ports.
 */
public final class ExampleNodes implements AutoCloseable {
    /** The timeouts are long, so that starting other processes on a small machine causes no elections. */
    private static final ClusterTiming TIMING = new ClusterTiming(100, 600, 1_200);

    final ClusterPlan plan;
    private final Map<Integer, TicketingServer> running = new HashMap<>();

    private UnaryOperator<ServerConfig> secure = UnaryOperator.identity();

    ExampleNodes(Path directory) {
        this(FreePorts.planOn(WireVersion.V0_3, directory));
    }

    private ExampleNodes(ClusterPlan plan) {
        this.plan = plan;
    }

    /** Starts all nodes and waits until they have caught up. This costs far less than three processes do. */
    public static ExampleNodes startCluster(ClusterPlan plan) throws IOException, InterruptedException {
        ExampleNodes nodes = new ExampleNodes(plan);
        plan.slots().forEach(slot -> nodes.startNode(slot, Optional.empty(), /* joins= */ false));
        new LocalCluster(plan, new NodeEvents() {}).awaitCaughtUp(ObserverToken.NONE, RunningCommand.TIMEOUT);
        return nodes;
    }

    /** Replaces the manual's addresses in the text with those of these nodes. An unknown address fails the test. */
    String localized(String text) {
        return Pattern.compile("[\\w.-]+:\\d{4}\\b")
                .matcher(text.replace("=0.0.0.0", "=127.0.0.1"))
                .replaceAll(address -> local(address.group()).toString());
    }

    private HostPort local(String address) {
        return switch (address) {
            case "127.0.0.1:5225", "10.0.0.1:5225", "db7:5225", "ticketing-0.ticketing.locks.svc:5225" ->
                plan.client(0);
            case "127.0.0.1:5226", "10.0.0.2:5225", "db8:5225", "ticketing-1.ticketing.locks.svc:5225" ->
                plan.client(1);
            case "127.0.0.1:5227", "10.0.0.3:5225", "db9:5225", "ticketing-2.ticketing.locks.svc:5225" ->
                plan.client(2);
            case "127.0.0.1:5325", "db7:5325" -> plan.observer(0);
            case "10.0.0.9:5425" -> plan.raft(2);
            default -> throw new AssertionError("Say here which node stands for " + address + ".");
        };
    }

    /** Returns the configuration of a single server on the ports of the node with this index. */
    ServerConfig single(int slot) {
        return new ServerConfig(
                plan.wires().stream()
                        .map(wire -> new Listener(wire, plan.clients(wire).get(slot)))
                        .toList(),
                Optional.of(plan.observer(slot)),
                LockLimits.DEFAULT,
                ClientToken.NONE);
    }

    /** Starts the node at this slot with an empty data directory. */
    void startNode(int slot, Optional<PeerTls> tls, boolean joins) {
        List<ClusterNode> all = plan.slots()
                .mapToObj(each -> new ClusterNode(clientPorts(each), plan.raft(each), plan.observer(each)))
                .toList();
        Path data = plan.directory().resolve("node-" + UUID.randomUUID());
        start(
                slot,
                single(slot)
                        .withCluster(new ClusterConfig(
                                slot,
                                all,
                                plan.raft(slot),
                                data,
                                plan.fingerprint(),
                                TIMING,
                                tls,
                                List.of(),
                                joins,
                                false,
                                Optional.empty())));
    }

    private Map<WireVersion, HostPort> clientPorts(int slot) {
        return plan.wires().stream()
                .collect(Collectors.toMap(
                        wire -> wire, wire -> plan.clients(wire).get(slot)));
    }

    /** Makes the nodes that start from now on require these tokens. */
    void requireTokens(String client, String observer) {
        secure = config -> config.withClientToken(ClientToken.of(client)).withObserverToken(ObserverToken.of(observer));
    }

    void start(int slot, ServerConfig config) {
        running.put(slot, ExampleFixture.start(secure.apply(config)));
    }

    /** Waits until every running node knows a leader. A new cluster has none until all three nodes have started. */
    void awaitLeader() {
        await().until(() -> running.values().stream()
                .allMatch(server -> CompletableFuture.supplyAsync(
                                () -> server.raftState().getLeaderSlot() >= 0, server.loop())
                        .join()));
    }

    public void stop(int slot) {
        Objects.requireNonNull(running.remove(slot)).close();
    }

    @Override
    public void close() {
        running.values().forEach(TicketingServer::close);
    }
}
