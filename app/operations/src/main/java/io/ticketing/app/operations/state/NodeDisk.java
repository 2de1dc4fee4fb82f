package io.ticketing.app.operations.state;

import io.ticketing.observer.proto.DiskFigures;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The disk of a node's data directory, as the node last reported it. One that is not reported seems quick. This record is immutable. */
public record NodeDisk(NodeState node) {
    private static final long LONG_START_MILLIS = 20_000;

    /** Returns the disks of the nodes that answer, and that pass the test. */
    public static List<NodeDisk> where(Nodes nodes, Predicate<NodeDisk> test) {
        return nodes.all().stream()
                .filter(NodeState::isLive)
                .map(NodeDisk::new)
                .filter(test)
                .toList();
    }

    /**
     * Returns whether no commit can do without one of these disks: it is that of the server or the leader, or the other
     * nodes are no majority. A node that does not answer this program counts unless the leader misses it too.
     */
    public static boolean areNeeded(Collection<NodeDisk> disks, Nodes nodes) {
        List<NodeState> owners = disks.stream().map(NodeDisk::node).toList();
        long others = nodes.all().stream()
                .filter(node -> !owners.contains(node))
                .filter(node -> nodes.leader().map(leader -> leader.hears(node)).orElse(node.isLive()))
                .count();
        return !owners.isEmpty()
                && (nodes.leader().filter(owners::contains).isPresent()
                        || 2 * others <= nodes.all().size());
    }

    /** Returns the disks that hung or failed in the last reports of these nodes. A node stops by itself if it cannot write its log. */
    public static List<NodeDisk> lastSeenBad(List<NodeState> gone) {
        return gone.stream().map(NodeDisk::new).filter(NodeDisk::isBad).toList();
    }

    public static long longestFlushNanos(Collection<NodeDisk> disks) {
        return disks.stream().mapToLong(NodeDisk::flushNanos).max().orElse(0);
    }

    public static List<String> names(Collection<NodeDisk> disks) {
        return disks.stream().map(disk -> disk.node().name()).toList();
    }

    /** Returns the duration of the last flush, or of the running one if that has already taken longer. */
    public long flushNanos() {
        return TimeUnit.MILLISECONDS.toNanos(figures().getFlushMillis());
    }

    /** Returns whether no flush has been quick for some seconds. */
    public boolean isSlow() {
        return figures().getSlow();
    }

    /** Returns whether a flush takes so long that clients give up. */
    public boolean hangs() {
        return flushNanos() >= CommitStall.NOTICED_NANOS;
    }

    /** Returns whether the disk fails or hangs. This allows for a test flush that began later than the write which is held up. */
    public boolean isBad() {
        return fails() || 2 * flushNanos() >= CommitStall.NOTICED_NANOS;
    }

    /** Returns whether a node of a cluster has been starting for long, and has not opened its log yet. */
    public boolean staysUnopened() {
        NodeFigures figures = node.facts().figures();
        return figures.getRole() == Role.ROLE_STOPPED
                && figures.getTerm() == 0
                && figures.getUptimeMillis() >= LONG_START_MILLIS;
    }

    /** Returns the system's message if the last write failed, or else an empty string. */
    public String failure() {
        return figures().getFailure();
    }

    public boolean fails() {
        return !failure().isEmpty();
    }

    private DiskFigures figures() {
        return node.facts().figures().getDisk();
    }
}
