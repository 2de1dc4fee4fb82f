package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.observer.proto.FollowerLag;
import io.ticketing.observer.proto.Limits;
import io.ticketing.observer.proto.Listener;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.loop.LockWatcher;
import io.ticketing.server.observer.RaftStatusSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A simulated single server or cluster, with the faults that a test script can cause. It holds no elections; the script
 * chooses the leader.
 */
final class Service {
    private final Setup setup;
    private final VirtualTime time;
    private final Dice dice;
    private final List<Node> nodes;
    private TableLoop.Replicated replicated = TableLoop.Replicated.NOTHING;
    private @Nullable Node leader;
    private long term;
    private long claimNanos;
    private long logIndex = 1;
    private Predicate<Effect.Reply> losesReply = _ -> false;

    Service(Setup setup, VirtualTime time, Dice dice) {
        this.setup = setup;
        this.time = time;
        this.dice = dice;
        nodes = IntStream.range(0, setup.nodes()).mapToObj(Node::new).toList();
        nodes.forEach(this::start);
        elect(dice.oneOf(nodes));
    }

    List<Node> nodes() {
        return nodes;
    }

    Node leader() {
        return Objects.requireNonNull(leader, "Nobody leads.");
    }

    /** Returns the running nodes other than the leader. */
    List<Node> followers() {
        return nodes.stream()
                .filter(node -> node.process != null && !node.equals(leader))
                .toList();
    }

    /** Returns the process that currently grants locks. */
    Optional<ServerProcess> serving() {
        return Optional.ofNullable(leader).map(node -> node.process);
    }

    void start(Node node) {
        ServerProcess process = new ServerProcess(
                setup, nodes.size() == 1 ? RaftStatusSource.SINGLE : figures -> describe(node, figures), time, dice);
        process.loop().watch(new LockWatcher() {
            @Override
            public void onEffect(Effect effect, long nowNanos) {
                if (effect instanceof Effect.Granted
                        || effect instanceof Effect.Released
                        || effect instanceof Effect.Expired) {
                    logIndex++;
                }
            }
        });
        node.process = process;
    }

    void kill(Node node) {
        if (node.equals(leader)) {
            stepDown();
        }
        Objects.requireNonNull(node.process).kill();
        node.process = null;
        node.killedNanos = time.nowNanos();
        node.lastIndex = logIndex;
    }

    void stepDown() {
        TableLoop loop = serving().orElseThrow().loop();
        replicated = loop.replicated();
        loop.stop();
        leader = null;
        claimNanos = time.nowNanos();
    }

    void elect(Node node) {
        leader = node;
        term++;
        logIndex++;
        claimNanos = time.nowNanos();
        boolean forgets = nodes.size() == 1 && !setup.keepsLocks();
        // A server without a data directory derives its first token from the clock, so that tokens still increase.
        long floor = VirtualTime.wallAt(time.nowNanos()).toEpochMilli() * 1_000;
        serving().orElseThrow().loop().serve(forgets ? new TableLoop.Replicated(List.of(), floor) : replicated);
    }

    /** Kills the single server and starts it again. */
    void restart(double downSeconds) {
        Node server = leader();
        kill(server);
        time.after(downSeconds, () -> {
            start(server);
            elect(server);
        });
    }

    /** Drops all later replies that match the predicate before they reach their clients. */
    void loseReplies(Predicate<Effect.Reply> which) {
        losesReply = which;
    }

    boolean loses(Effect.Reply reply) {
        return losesReply.test(reply);
    }

    private void describe(Node node, NodeFigures.Builder figures) {
        boolean leads = node.equals(leader);
        figures.setRole(leads ? Role.ROLE_LEADER : leader == null ? Role.ROLE_CANDIDATE : Role.ROLE_FOLLOWER)
                .setTerm(term)
                .setLeaderSlot(leader == null ? -1 : leader.slot)
                .setLeaderClaimMillis((time.nowNanos() - claimNanos) / 1_000_000)
                .setCommitIndex(logIndex)
                .setAppliedIndex(logIndex)
                .setStateChecksum(new SplittableRandom(logIndex).nextLong() + (node.hasDamagedReplica ? 1 : 0));
        for (Node other : nodes) {
            if (leads && !other.equals(node)) {
                figures.addFollowers(lagOf(other));
            }
        }
    }

    private FollowerLag lagOf(Node follower) {
        boolean runs = follower.process != null;
        long matchIndex = runs ? logIndex : follower.lastIndex;
        return FollowerLag.newBuilder()
                .setSlot(follower.slot)
                .setMatchIndex(matchIndex)
                .setEntries(logIndex - matchIndex)
                .setSinceContactMillis(runs ? 20 : (time.nowNanos() - follower.killedNanos) / 1_000_000)
                .build();
    }

    Welcome.Builder welcomeOf(Node node, ServerProcess process) {
        LockLimits limits = setup.limits();
        Welcome.Builder welcome = Welcome.newBuilder()
                .setProtocolVersion(1)
                .setServerId(process.id())
                .setMode(nodes.size() == 1 ? Mode.MODE_SINGLE : Mode.MODE_CLUSTER)
                .setSlot(node.slot)
                .setHeartbeatMillis(1_000)
                .setKeepsLocks(nodes.size() > 1 || setup.keepsLocks())
                .setLimits(Limits.newBuilder()
                        .setWaitersPerKey(limits.waitersPerKey())
                        .setWaiters(limits.waiters())
                        .setKeys(limits.keys())
                        .setConnections(limits.connections())
                        .setPipelinedPerConnection(limits.pipelinedPerConnection()));
        nodes.forEach(each -> welcome.addNodes(NodeAddress.newBuilder()
                .setObserverAddress(each.observer().toString())
                .addListeners(
                        Listener.newBuilder().setWire(setup.wire().label()).setAddress(each.address.toString()))));
        return welcome;
    }
}
