package io.ticketing.app.drills.application;

import io.ticketing.app.drills.application.RoleSpan.NodeRole;
import io.ticketing.app.drills.cluster.LeaderWatch;
import io.ticketing.observer.proto.NodeFigures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Records the roles and versions that the nodes report to a {@link LeaderWatch}. This class is thread-safe. */
public final class RoleLog implements LeaderWatch.Listener {
    /** A node reports every 50 ms. A longer gap than this is no longer explained by a busy machine. */
    private static final long MAX_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(750);

    private static final int MAX_SPANS = 10_000;

    private final List<RoleSpan> ended = new ArrayList<>();
    private final Map<Integer, RoleSpan> current = new HashMap<>();
    private final SortedSet<String> versions = new TreeSet<>();
    private OptionalInt leader = OptionalInt.empty();

    @Override
    public synchronized void onLeader(int slot, long term, long atNanos) {
        leader = OptionalInt.of(slot);
    }

    /** Returns the leader of the highest term so far, unless it has stepped down or fallen silent. */
    public synchronized OptionalInt leaderAt(long nowNanos) {
        return leader.stream().filter(node -> stillLeads(node, nowNanos)).findFirst();
    }

    /** Returns how many nodes report that they lead or follow. */
    public synchronized int runningAt(long nowNanos) {
        return (int) current.values().stream()
                .filter(last -> last.role() != NodeRole.CANDIDATE && nowNanos - last.toNanos() <= MAX_GAP_NANOS)
                .count();
    }

    private boolean stillLeads(int node, long nowNanos) {
        RoleSpan last = current.get(node);
        return last != null && last.role() == NodeRole.LEADER && nowNanos - last.toNanos() <= MAX_GAP_NANOS;
    }

    @Override
    public synchronized void onVersion(int slot, String release) {
        versions.add(release);
    }

    @Override
    public synchronized void onStatus(int slot, NodeFigures node, long atNanos) {
        switch (node.getRole()) {
            case ROLE_LEADER, ROLE_SINGLE -> report(slot, NodeRole.LEADER, atNanos);
            case ROLE_FOLLOWER -> report(slot, NodeRole.FOLLOWER, atNanos);
            case ROLE_CANDIDATE -> report(slot, NodeRole.CANDIDATE, atNanos);
            case ROLE_STOPPED, UNRECOGNIZED -> {}
        }
    }

    private void report(int node, NodeRole role, long atNanos) {
        RoleSpan last = current.get(node);
        long fromNanos = atNanos;
        if (last != null) {
            boolean isContinued = atNanos - last.toNanos() <= MAX_GAP_NANOS;
            if (isContinued && last.role() == role) {
                fromNanos = last.fromNanos();
            } else if (ended.size() < MAX_SPANS) {
                ended.add(isContinued ? new RoleSpan(node, last.role(), last.fromNanos(), atNanos) : last);
            }
        }
        current.put(node, new RoleSpan(node, role, fromNanos, atNanos));
    }

    /** Returns the spans of all nodes so far. The spans of one node are in the order of time. */
    public synchronized List<RoleSpan> spans() {
        List<RoleSpan> spans = new ArrayList<>(ended);
        spans.addAll(current.values());
        return spans;
    }

    /** Returns the nodes' versions, separated by commas. */
    public synchronized String version() {
        return String.join(", ", versions);
    }
}
