package io.ticketing.app.operations.action;

import io.ticketing.app.operations.analysis.findings.generator.Setup;
import io.ticketing.app.operations.analysis.findings.generator.TableLoop;
import io.ticketing.app.operations.analysis.findings.generator.VirtualTime;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.Listener;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.loop.FrontEndCounters;
import io.ticketing.server.loop.LockWatcher;
import io.ticketing.server.loop.RowCounts;
import io.ticketing.server.observer.ObserverTap;
import io.ticketing.server.observer.RaftStatusSource;
import io.ticketing.server.observer.StatisticsSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A single server or a cluster in virtual time, with the real lock table. It holds no elections; the test picks leaders. */
final class SimulatedService {
    enum Kind {
        IN_MEMORY,
        /** Counts its tokens from 1 after each start. */
        CONSECUTIVE_TOKENS,
        ON_DISK,
        CLUSTER
    }

    final Kind kind;
    private final VirtualTime time;
    private final String name;
    private final @Nullable Life[] nodes;
    private final Consumer<Effect.Granted> grants;
    private TableLoop.Replicated replicated = TableLoop.Replicated.NOTHING;
    private @Nullable Life leader;
    private long term;
    private int starts;

    /** One process of a node, and what it believes about the cluster. */
    final class Life {
        final int slot;
        final TableLoop loop;
        final ObserverTap tap;
        /** Runs when the process ends or stops leading, which closes its client connections. */
        final List<Runnable> onStop = new ArrayList<>();

        /** The tap knows the changes only since its last reader. */
        @Nullable
        Object lastReader;

        private final String id = name + ++starts;
        private final long startedNanos = time.nowNanos();
        private long knownTerm;
        private int knownLeader = -1;
        private long knownSinceNanos = time.nowNanos();
        private boolean isCutOff;

        Life(int slot) {
            this.slot = slot;
            loop = new TableLoop(
                    new Setup(nodes.length, WireVersion.V0_3, LockLimits.DEFAULT, false, false, false), time);
            loop.watch(new LockWatcher() {
                @Override
                public void onEffect(Effect effect, long nowNanos) {
                    if (effect instanceof Effect.Granted grant) {
                        grants.accept(grant);
                    }
                }
            });
            RaftStatusSource status = kind == Kind.CLUSTER ? this::describe : RaftStatusSource.SINGLE;
            tap = new ObserverTap(new StatisticsSource(loop, new FrontEndCounters(), new RowCounts(), status));
        }

        private void describe(NodeFigures.Builder figures) {
            figures.setRole(knownLeader == slot ? Role.ROLE_LEADER : Role.ROLE_FOLLOWER)
                    .setTerm(knownTerm)
                    .setLeaderSlot(knownLeader)
                    .setLeaderClaimMillis((time.nowNanos() - knownSinceNanos) / 1_000_000);
        }

        private void learn() {
            if (!isCutOff) {
                knownTerm = term;
                knownLeader = leader == null ? -1 : leader.slot;
                knownSinceNanos = time.nowNanos();
            }
        }

        boolean isRunning() {
            return equals(nodes[slot]);
        }

        Clock clock() {
            return Clock.newBuilder()
                    .setMonotonicNanos(time.nowNanos())
                    .setWallMillis(VirtualTime.wallAt(time.nowNanos()).toEpochMilli())
                    .build();
        }

        Welcome welcome() {
            Welcome.Builder welcome = Welcome.newBuilder()
                    .setServerId(id)
                    .setMode(kind == Kind.CLUSTER ? Mode.MODE_CLUSTER : Mode.MODE_SINGLE)
                    .setSlot(slot)
                    .setKeepsLocks(keepsLocks())
                    .setClock(clock().toBuilder().setMonotonicNanos(time.nowNanos() - startedNanos));
            endpoints()
                    .forEach(node -> welcome.addNodes(NodeAddress.newBuilder()
                            .setObserverAddress(node.observer().toString())
                            .addListeners(Listener.newBuilder()
                                    .setWire("0.3")
                                    .setAddress(node.client().toString()))));
            return welcome.build();
        }
    }

    SimulatedService(Kind kind, String name, VirtualTime time, Consumer<Effect.Granted> grants) {
        this.kind = kind;
        this.name = name;
        this.time = time;
        this.grants = grants;
        nodes = new Life[kind == Kind.CLUSTER ? 3 : 1];
        Arrays.setAll(nodes, Life::new);
        elect(0);
    }

    List<Endpoint> endpoints() {
        return IntStream.range(0, nodes.length)
                .mapToObj(slot -> Endpoint.at(new HostPort("10.0.0." + (slot + 1), HostPort.DEFAULT_CLIENT_PORT)))
                .toList();
    }

    boolean keepsLocks() {
        return kind == Kind.ON_DISK || kind == Kind.CLUSTER;
    }

    Optional<Life> node(int slot) {
        return Optional.ofNullable(nodes[slot % nodes.length]);
    }

    Optional<Life> leader() {
        return Optional.ofNullable(leader);
    }

    /** Returns the holders that count: those of the leader's table, or those that the next leader will inherit. */
    List<InitialHolder> holders() {
        return leader().map(life -> life.loop.replicated()).orElse(replicated).holders();
    }

    /** Kills the leader, and starts it again later. A cluster elects a leader in its own time. */
    void crash(double downSeconds, double electionSeconds, int successor) {
        int slot = stopLeading().slot;
        nodes[slot] = null;
        time.after(downSeconds, () -> {
            Life next = new Life(slot);
            nodes[slot] = next;
            next.learn();
            if (kind != Kind.CLUSTER) {
                elect(slot);
            }
        });
        if (kind == Kind.CLUSTER) {
            time.after(electionSeconds, () -> elect(successor));
        }
    }

    /** Cuts the leader off from the other nodes. It shows its last keys, and claims to lead until it notices. */
    void depose(double noticeSeconds, double electionSeconds, int successor) {
        Life old = leader().orElseThrow();
        old.isCutOff = true;
        stopLeading();
        time.after(noticeSeconds, () -> {
            old.isCutOff = false;
            old.learn();
        });
        time.after(electionSeconds, () -> elect(successor));
    }

    private Life stopLeading() {
        Life old = leader().orElseThrow();
        replicated = keepsLocks() ? old.loop.replicated() : TableLoop.Replicated.NOTHING;
        leader = null;
        old.loop.stop();
        List.copyOf(old.onStop).forEach(Runnable::run);
        Arrays.stream(nodes).filter(Objects::nonNull).forEach(Life::learn);
        return old;
    }

    private void elect(int slot) {
        Life next = nodes[slot];
        if (next == null || next.isCutOff) {
            time.after(0.1, () -> elect((slot + 1) % nodes.length));
            return;
        }
        leader = next;
        term++;
        long floor = kind == Kind.CONSECUTIVE_TOKENS ? 0 : time.nowNanos() / 1_000;
        next.loop.serve(new TableLoop.Replicated(replicated.holders(), Math.max(floor, replicated.highestToken())));
        Arrays.stream(nodes).filter(Objects::nonNull).forEach(Life::learn);
    }
}
