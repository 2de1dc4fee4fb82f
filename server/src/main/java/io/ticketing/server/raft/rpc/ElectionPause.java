package io.ticketing.server.raft.rpc;

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node that began without data from starting an election while the configuration that it has received so far
 * omits it or has only one member. Ratis would take such a node for removed and close it, or elect it without any vote.
 * This class is thread-safe.
 */
final class ElectionPause {
    private final RpcHooks hooks;

    /** The node goes on waiting if it becomes a voter before it has been added. */
    private volatile boolean isWaiting;

    /** The count that keeps the timer paused, or null. It is guarded by Ratis' monitor. */
    private @Nullable AtomicInteger raised;

    ElectionPause(RpcHooks hooks) {
        this.hooks = hooks;
    }

    /** Call it before the first request. A node whose addition was interrupted restarts as a voter, and must still wait. */
    void begin(RaftServer.Division division) {
        isWaiting = !isListed(division);
    }

    /** Call it after each request of a leader or candidate, which can change the configuration or replace the timer. */
    void update(RaftServer.Division division) {
        if (!isWaiting && hooks.isVoter()) {
            return;
        }
        synchronized (division) {
            if (raised != null) {
                raised.decrementAndGet();
            }
            isWaiting = !isListed(division)
                    || division.getRaftConf().getCurrentPeers().size() == 1;
            raised = isWaiting ? RatisRepairs.unfinishedRequestsOf(division) : null;
            if (raised != null) {
                raised.incrementAndGet();
            }
        }
    }

    private static boolean isListed(RaftServer.Division division) {
        return division.getRaftConf().getCurrentPeers().stream()
                .map(RaftPeer::getId)
                .anyMatch(division.getId()::equals);
    }
}
