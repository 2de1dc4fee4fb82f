package io.ticketing.app.operations.state;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A time in which a single server or a leader answers its observers, but cannot commit. Its events do not show that,
 * because it reports only what is committed. This record is immutable.
 *
 * @param server the single server or the leader
 * @param lastedNanos the length of the stall at the server's newest report
 */
public record CommitStall(NodeState server, long lastedNanos) {
    /** A commit takes a few flushes, so a disk that needs 2 s for each stays below this. */
    public static final long NOTICED_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Returns the present stall. An idle server has nothing to commit, but stalls too if it needs a disk that hangs. */
    public static Optional<CommitStall> of(Nodes nodes) {
        return nodes.server()
                .map(node -> new CommitStall(node, Math.max(uncommittedNanos(node), hungNanos(nodes))))
                .filter(stall -> stall.lastedNanos() >= NOTICED_NANOS);
    }

    private static long uncommittedNanos(NodeState node) {
        return TimeUnit.MILLISECONDS.toNanos(node.facts().figures().getUncommittedMillis());
    }

    /** Returns for how long so many disks have hung that nothing can be committed. One of them may have hung for days. */
    private static long hungNanos(Nodes nodes) {
        List<NodeDisk> hung = NodeDisk.where(nodes, NodeDisk::hangs);
        return hung.stream()
                .mapToLong(NodeDisk::flushNanos)
                .filter(nanos -> NodeDisk.areNeeded(
                        hung.stream().filter(disk -> disk.flushNanos() >= nanos).toList(), nodes))
                .max()
                .orElse(0);
    }

    /** Returns the beginning, on the local monotonic clock. */
    public long sinceNanos() {
        return server.facts().statisticsNanos() - lastedNanos;
    }
}
