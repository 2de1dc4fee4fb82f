package io.ticketing.server;

import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.cluster.ClusterLoop;
import io.ticketing.server.cluster.DecisionLog;
import io.ticketing.server.cluster.TokenFloor;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ClusterNode;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.loop.LockService;
import io.ticketing.server.loop.LoopThread;
import io.ticketing.server.observer.NodeFacts;
import io.ticketing.server.raft.DataDirectory;
import io.ticketing.server.raft.DiskUnavailable;
import io.ticketing.server.raft.RaftEvents;
import io.ticketing.server.raft.RaftNode;
import io.ticketing.server.raft.RaftStart;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import io.ticketing.server.warmup.WarmUp;
import io.ticketing.server.wire03.ServerWire03;
import io.ticketing.server.wire04.Identity;
import io.ticketing.server.wire04.ServerWire04;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node of a cluster: brings its loop and its end of the replicated log together. */
final class ClusterMode implements ServingMode {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMode.class);

    private final ClusterConfig cluster;
    private final Clocks clocks;
    private final Replica replica = new Replica();
    private final ClusterLoop loop;
    private final NodeFacts facts;
    private final CompletableFuture<String> broken = new CompletableFuture<>();
    private volatile boolean closing;
    private volatile @Nullable RaftNode raft;
    private @Nullable DataDirectory directory;

    ClusterMode(ClusterConfig cluster, LockLimits limits, LoopThread thread, Clocks clocks) {
        this.cluster = cluster;
        this.clocks = clocks;
        TokenFloor floor = cluster.consecutiveTokens() ? TokenFloor.NONE : TokenFloor.byTimeOfDay(clocks);
        this.loop = new ClusterLoop(limits, floor, cluster.slot(), replica, this::propose, thread, clocks.nanoTime());
        this.facts = new ClusterFacts(loop, replica, () -> Optional.ofNullable(raft));
        var _ = loop.broken().thenAccept(broken::complete);
    }

    private void propose(LogEntry entry, Consumer<DecisionLog.Failure> failed) {
        RaftNode log = raft;
        if (log == null) {
            failed.accept(DecisionLog.Failure.REFUSED);
        } else {
            log.propose(entry, failed);
        }
    }

    @Override
    public LockService loop() {
        return loop;
    }

    @Override
    public NodeFacts facts() {
        return facts;
    }

    @Override
    public Optional<RaftNode> log() {
        return Optional.ofNullable(raft).filter(RaftNode::isOpen);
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

    /** As the configuration has it: that is where others reach the nodes. */
    @Override
    public void introduce(Welcome.Builder welcome, List<Listener> own, Optional<String> ownObserver, boolean tls) {
        welcome.setMode(Mode.MODE_CLUSTER).setSlot(cluster.slot());
        for (ClusterNode node : cluster.nodes()) {
            NodeAddress.Builder address =
                    NodeAddress.newBuilder().setObserverAddress(node.observer().toString());
            node.clients().forEach((wire, clients) -> address.addListeners(AdvertisedAddresses.of(wire, clients, tls)));
            welcome.addNodes(address);
        }
    }

    @Override
    public void start() throws IOException {
        try {
            directory = DataDirectory.open(cluster);
            warmUp();
            raft = RaftStart.of(cluster, replica, new Events(), clocks.nanoTime());
        } catch (DiskUnavailable passing) {
            // As a node that had to stop, which service managers start again; they give up on one that is set up
            // wrongly.
            broken.complete(String.valueOf(passing.getMessage()));
        }
    }

    private void warmUp() {
        cluster.self().clients().forEach((wire, address) -> WarmUp.on(wireOf(new Listener(wire, address))));
    }

    @Override
    public void handOverLeadership() {
        RaftNode log = raft;
        if (log != null && log.handOver().join()) {
            LOG.info("leadership was handed over");
        }
    }

    @Override
    public void close() {
        closing = true;
        RaftNode log = raft;
        if (log != null) {
            log.close();
        }
        if (directory != null) {
            try {
                directory.close();
            } catch (IOException failed) {
                LOG.warn("The data directory {} did not close: {}", cluster.dataDirectory(), failed.getMessage());
            }
        }
    }

    @Override
    public CompletionStage<String> broken() {
        return broken;
    }

    /** Brings what the log says to the loop. */
    private final class Events implements RaftEvents {
        @Override
        public void elected() {
            loop.execute(loop::elected);
        }

        @Override
        public void leaderReady() {
            LOG.info("this node was elected and takes over");
            loop.execute(loop::leaderReady);
        }

        @Override
        public void notLeader() {
            LOG.info("this node leads no more");
            loop.execute(loop::notLeader);
        }

        @Override
        public void leaderIs(int slot) {
            LOG.info(slot < 0 ? "no leader is known" : "the node at slot {} leads", slot);
            loop.execute(() -> loop.leaderIs(slot));
        }

        @Override
        public void applied(LogEntry entry, long index, boolean counted) {
            loop.execute(() -> loop.applied(entry, index, counted));
        }

        @Override
        public void replaced() {
            loop.execute(loop::replaced);
        }

        @Override
        public void broken(String sentence) {
            if (!closing) {
                broken.complete(sentence);
            }
        }
    }
}
