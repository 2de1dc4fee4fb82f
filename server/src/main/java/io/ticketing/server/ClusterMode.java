package io.ticketing.server;

import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.auth.MonitorPass;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ClusterNode;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.server.loop.AbstractLockLoop;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.LoopThread;
import io.ticketing.server.observer.RaftStatusSource;
import io.ticketing.server.raft.RaftNode;
import io.ticketing.server.warmup.WarmUp;
import io.ticketing.server.wire03.ServerWire03;
import io.ticketing.server.wire04.Identity;
import io.ticketing.server.wire04.ServerWire04;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs the server as a node of a cluster. */
final class ClusterMode implements ServingMode {
    private final ClusterConfig cluster;
    private final LoggedLocks locks;
    private final RaftStatusSource source;
    private final ObserverPorts observerPorts;
    private final Supplier<MonitorPass> pass;

    ClusterMode(
            ClusterConfig cluster, LockLimits limits, LoopThread thread, Clocks clocks, Supplier<MonitorPass> pass) {
        this.pass = pass;
        this.cluster = cluster;
        this.locks = new LoggedLocks(cluster, limits, thread, clocks);
        this.observerPorts = new ObserverPorts(
                cluster,
                slot -> locks.log().map(log -> log.observerPortOf(slot)).orElse(0));
        RaftStatusSource node = new ClusterNodeFacts(locks.loop(), locks.replica(), locks::log);
        this.source = figures -> node.describe(figures.addAllObserverPorts(observerPorts.reported()));
    }

    @Override
    public AbstractLockLoop loop() {
        return locks.loop();
    }

    @Override
    public RaftStatusSource facts() {
        return source;
    }

    @Override
    public Optional<RaftNode> log() {
        return locks.log().filter(RaftNode::isOpen);
    }

    @Override
    public ServerWire wireOf(Listener listener) {
        return switch (listener.wire()) {
            case V0_3 -> new ServerWire03(listener.options(), addresses(WireVersion.V0_3));
            case V0_4 ->
                new ServerWire04(
                        Identity.node(cluster.slot(), cluster.fingerprint().bytes()));
        };
    }

    private List<HostPort> addresses(WireVersion wire) {
        return cluster.nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.clients().get(wire)))
                .toList();
    }

    /**
     * Advertises the configured addresses rather than the bound ones, because clients reach the nodes at the configured
     * addresses.
     */
    @Override
    public void addNodeAddresses(
            Welcome.Builder welcome, List<Listener> own, Optional<String> ownObserver, boolean tls) {
        welcome.setMode(Mode.MODE_CLUSTER).setSlot(cluster.slot());
        List<HostPort> observers = observerPorts.addresses();
        for (int slot = 0; slot < observers.size(); slot++) {
            ClusterNode node = cluster.nodes().get(slot);
            NodeAddress.Builder address = NodeAddress.newBuilder()
                    .setObserverAddress(observers.get(slot).toString())
                    .setRaftAddress(node.raft().toString());
            node.clients().forEach((wire, clients) -> address.addListeners(AdvertisedAddresses.of(wire, clients, tls)));
            welcome.addNodes(address);
        }
    }

    /** Checks the data directory before the history or the journal writes into it. */
    @Override
    public void beforePortsOpen() throws IOException {
        locks.lockDirectory();
    }

    @Override
    public void observedAt(HostPort observer, List<Listener> own) {
        observerPorts.opened(own, observer);
    }

    /** Joins the cluster. This comes last, because a node must not become leader before its client ports are open. */
    @Override
    public void afterPortsOpen() throws IOException {
        locks.open();
        locks.log().ifPresent(log -> log.reportObserverPort(observerPorts.own(), pass));
        // A follower needs no warm-up to vote and to store entries, and the cluster may be waiting for both.
        Thread.ofPlatform().daemon().name("ticketing-warm-up").start(this::warmUp);
    }

    private void warmUp() {
        cluster.self().clients().forEach((wire, address) -> WarmUp.on(wireOf(new Listener(wire, address))));
    }

    @Override
    public void prepareToStop() {
        locks.prepareToStop();
    }

    @Override
    public void close() {
        locks.close();
    }

    @Override
    public CompletionStage<String> broken() {
        return locks.broken();
    }

    @Override
    public boolean isUnsafeToRestart() {
        return locks.isUnsafeToRestart();
    }
}
