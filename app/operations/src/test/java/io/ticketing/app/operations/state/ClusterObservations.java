package io.ticketing.app.operations.state;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.DiskFigures;
import io.ticketing.observer.proto.FollowerLag;
import io.ticketing.observer.proto.Listener;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.observer.proto.Row;
import io.ticketing.observer.proto.RowCount;
import io.ticketing.observer.proto.SilentPeer;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.stream.IntStream;

/** Creates the signals of a three-node cluster for tests. */
public final class ClusterObservations {
    /** A fixed time at noon UTC, so that screenshots always show the same times of day. */
    public static final long NOON_MILLIS = 1_764_590_400_000L;

    private ClusterObservations() {}

    public static HostPort client(int slot) {
        return new HostPort("10.0.3." + (slot + 1), 5225);
    }

    public static HostPort observer(int slot) {
        return client(slot).observerByConvention();
    }

    public static int slotOf(HostPort observer) {
        return IntStream.range(0, 3)
                .filter(slot -> observer(slot).equals(observer))
                .findFirst()
                .orElseThrow();
    }

    public static Target cluster() {
        return new Target(
                "prod-eu",
                IntStream.range(0, 3)
                        .mapToObj(slot -> Endpoint.at(client(slot)))
                        .toList(),
                Tokens.NONE);
    }

    /**
     * Returns the welcome message of the node with this index in the cluster. It lists all nodes with their
     * {@link #observer} addresses. It promises no heartbeat, so that a test can let time pass without any message.
     */
    public static Welcome welcome(int slot) {
        return welcome(slot, "start-" + slot);
    }

    public static Welcome welcome(int slot, String serverId) {
        Welcome.Builder welcome = Welcome.newBuilder()
                .setServerId(serverId)
                .setServerVersion("0.1.0")
                .setMode(Mode.MODE_CLUSTER)
                .setSlot(slot);
        IntStream.range(0, 3).forEach(each -> welcome.addNodes(address(each)));
        return welcome.build();
    }

    private static NodeAddress address(int slot) {
        return NodeAddress.newBuilder()
                .setObserverAddress(observer(slot).toString())
                .addListeners(listener("0.3", client(slot).withPort(5_235)))
                .addListeners(listener("0.4", client(slot)))
                .build();
    }

    private static Listener listener(String wire, HostPort address) {
        return Listener.newBuilder()
                .setWire(wire)
                .setAddress(address.toString())
                .build();
    }

    public static Signal connected(int slot) {
        return new Signal.Connected(observer(slot), welcome(slot));
    }

    public static Signal lost(int slot, long nowNanos) {
        return new Signal.Lost(observer(slot), Problem.of("nobody.listens", observer(slot)), nowNanos + 400_000_000L);
    }

    /** Returns the statistics of a node that has applied its whole log. */
    public static NodeFigures.Builder figures(Role role, int leaderSlot, long term, long index) {
        return NodeFigures.newBuilder()
                .setRole(role)
                .setLeaderSlot(leaderSlot)
                .setTerm(term)
                .setCommitIndex(index)
                .setAppliedIndex(index)
                .setStateChecksum(index * 31)
                .setClock(Clock.newBuilder().setWallMillis(NOON_MILLIS));
    }

    public static NodeFigures.Builder leads(int slot, long term, long index) {
        NodeFigures.Builder figures = figures(Role.ROLE_LEADER, slot, term, index);
        IntStream.range(0, 3)
                .filter(other -> other != slot)
                .forEach(other -> figures.addFollowers(FollowerLag.newBuilder()
                        .setSlot(other)
                        .setMatchIndex(index)
                        .setSinceContactMillis(40)));
        return figures;
    }

    public static NodeFigures.Builder follows(int leaderSlot, long term, long index) {
        return figures(Role.ROLE_FOLLOWER, leaderSlot, term, index);
    }

    /** Adds that the nodes at these slots have answered no poll for this time. */
    public static NodeFigures.Builder notHearing(NodeFigures.Builder figures, long millis, int... slots) {
        IntStream.of(slots)
                .forEach(slot -> figures.addSilentPeers(
                        SilentPeer.newBuilder().setSlot(slot).setSilenceMillis(millis)));
        return figures;
    }

    public static NodeFigures.Builder withSlowDisk(NodeFigures.Builder figures) {
        return figures.setDisk(DiskFigures.newBuilder().setSlow(true).setFlushMillis(250));
    }

    /** Sets the counts of operations and changes in these statistics, and the server's instant. */
    public static NodeFigures.Builder counting(NodeFigures.Builder figures, long operations, long serverNanos) {
        return figures.setChanges(operations)
                .addAllRowCounts(List.of(RowCount.newBuilder()
                        .setRow(Row.ROW_A1)
                        .setCount(operations)
                        .build()))
                .setClock(figures.getClock().toBuilder().setMonotonicNanos(serverNanos));
    }

    public static Signal statisticsSignal(NodeFigures.Builder figures, long nowNanos) {
        return new Signal.Figures(figures.build(), nowNanos);
    }
}
