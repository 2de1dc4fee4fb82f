package io.ticketing.app.drills.run;

import io.ticketing.app.drills.cluster.LeaderWatch;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.problem.ProblemException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Records the roles, the leaders and the versions that the nodes report to a {@link LeaderWatch} during a drill. Unless
 * every observer port answers, the leaders are those that a {@link LeaderProbe} sees. This class is thread-safe.
 */
public final class RoleLog implements LeaderWatch.Listener {
    private static final long LEADER_TIMEOUT_SECONDS = 90;

    private final List<NodeRoles> nodes;
    private final List<LeaderSighting> reported = new ArrayList<>();
    private final List<LeaderSighting> probed = new ArrayList<>();
    private final Map<Integer, String> releases = new HashMap<>();

    /** The first sign that the node with this index has become the leader. */
    private record LeaderSighting(int slot, long atNanos) {}

    public RoleLog(int nodeCount) {
        this.nodes = Stream.generate(NodeRoles::new).limit(nodeCount).toList();
    }

    @Override
    public synchronized void onStatus(int slot, NodeFigures node, long atNanos) {
        nodes.get(slot).report(node, atNanos);
    }

    /** Returns the spans of all nodes so far. The spans of one node are in the order of time. */
    public synchronized List<RoleSpan> spans() {
        return IntStream.range(0, nodes.size())
                .boxed()
                .flatMap(slot -> nodes.get(slot).spans(slot))
                .toList();
    }

    /** Returns how many nodes report that they lead or follow. */
    public synchronized int runningAt(long nowNanos) {
        return (int) nodes.stream()
                .filter(node -> node.reportedAt(nowNanos).looksHealthy())
                .count();
    }

    /** Returns the leader of the highest term so far, unless it has stepped down or fallen silent. */
    public synchronized OptionalInt leaderAt(long nowNanos) {
        return !leaders().isEmpty() && nodes.get(leader()).reportedAt(nowNanos) == NodeRole.LEADER
                ? OptionalInt.of(leader())
                : OptionalInt.empty();
    }

    @Override
    public synchronized void onVersion(int slot, String release) {
        releases.put(slot, release);
        notifyAll();
    }

    /** Returns the nodes' versions, separated by commas. There is more than one during a rolling upgrade. */
    public synchronized String version() {
        return releases.values().stream().distinct().sorted().collect(Collectors.joining(", "));
    }

    @Override
    public synchronized void onLeader(int slot, long term, long atNanos) {
        reported.add(new LeaderSighting(slot, atNanos));
        notifyAll();
    }

    /** Records that this node has answered a request that only a leader answers. */
    synchronized void onAnswer(int slot, long atNanos) {
        if (probed.isEmpty() || probed.getLast().slot() != slot) {
            probed.add(new LeaderSighting(slot, atNanos));
            notifyAll();
        }
    }

    /** Returns whether a leader could go unreported, because some observer port has not answered. */
    synchronized boolean needsProbe() {
        return releases.size() < nodes.size() || reported.isEmpty();
    }

    private List<LeaderSighting> leaders() {
        return needsProbe() && !probed.isEmpty() ? probed : reported;
    }

    /**
     * Waits until a leader is known.
     *
     * @throws IOException with a message for the user, if none is known in time
     */
    synchronized void awaitLeader() throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(LEADER_TIMEOUT_SECONDS);
        while (leaders().isEmpty()) {
            long leftMillis = TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime());
            if (leftMillis <= 0) {
                throw new ProblemException(AppProblem.of("drill.leaderless", LEADER_TIMEOUT_SECONDS));
            }
            wait(leftMillis);
        }
    }

    /** Returns the index of the node that most recently became the leader. Call {@link #awaitLeader} first. */
    synchronized int leader() {
        return leaders().getLast().slot();
    }

    /** Returns the instants at which a node was first seen to lead. */
    synchronized List<Long> changes() {
        return leaders().stream().map(LeaderSighting::atNanos).toList();
    }
}
