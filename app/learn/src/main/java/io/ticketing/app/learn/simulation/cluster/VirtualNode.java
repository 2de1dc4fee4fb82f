package io.ticketing.app.learn.simulation.cluster;

import io.ticketing.app.learn.simulation.scene.NodeState;
import io.ticketing.server.cluster.ClusterLoop;
import io.ticketing.server.cluster.DecisionLog;
import io.ticketing.server.cluster.TokenFloor;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.replica.GrantTimes;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;

/** One node. Its term, log and replica stand for its data directory and survive a crash, but its loop does not. */
final class VirtualNode {
    private static final int NO_LEADER = -1;

    private final int slot;
    private final LockLimits limits;
    private final Scheduler scheduler;
    private final RaftLog log = new RaftLog();
    private final Replica replica = new Replica();
    private ClusterLoop loop;
    private NodeState.Role role = NodeState.Role.FOLLOWER;
    private long term;
    private boolean isCutOff;
    private boolean hasUnsentEntry;

    VirtualNode(int slot, LockLimits limits, Scheduler scheduler) {
        this.slot = slot;
        this.limits = limits;
        this.scheduler = scheduler;
        this.loop = newLoop();
    }

    private ClusterLoop newLoop() {
        // A proposal fails only when its leader steps down, and the loop learns of that through notLeader.
        DecisionLog proposals = (entry, _) -> {
            log.append(term, entry);
            hasUnsentEntry = true;
        };
        return new ClusterLoop(limits, TokenFloor.NONE, slot, replica, proposals, scheduler, scheduler::nowNanos);
    }

    int slot() {
        return slot;
    }

    long term() {
        return term;
    }

    NodeState.Role role() {
        return role;
    }

    RaftLog log() {
        return log;
    }

    Replica replica() {
        return replica;
    }

    ClusterLoop loop() {
        return loop;
    }

    boolean isLeader() {
        return role == NodeState.Role.LEADER;
    }

    boolean knowsLeader() {
        return loop.leaderSlot() != NO_LEADER;
    }

    boolean isCutOff() {
        return isCutOff;
    }

    void setCutOff(boolean cutOff) {
        isCutOff = cutOff;
    }

    boolean reaches(VirtualNode other) {
        return slot != other.slot && isOnNetwork() && other.isOnNetwork();
    }

    private boolean isOnNetwork() {
        return role != NodeState.Role.DOWN && !isCutOff;
    }

    /** Returns whether the loop has proposed an entry since the previous call. */
    boolean takeUnsentEntry() {
        boolean had = hasUnsentEntry;
        hasUnsentEntry = false;
        return had;
    }

    void crash() {
        role = NodeState.Role.DOWN;
        loop.stop();
        loop = newLoop();
    }

    void restart() {
        role = NodeState.Role.FOLLOWER;
    }

    /** Becomes a follower that knows no leader. */
    void awaitLeader(long newTerm) {
        term = newTerm;
        role = NodeState.Role.FOLLOWER;
        tell(loop::notLeader);
    }

    void lead() {
        role = NodeState.Role.LEADER;
        tell(loop::elected);
        tell(loop::leaderReady);
    }

    /** Takes over the leader's term and log, and applies what the leader has committed. */
    void follow(VirtualNode leader) {
        term = leader.term;
        tell(() -> loop.leaderChanged(leader.slot));
        log.copyFrom(leader.log);
        if (commitIndex() < leader.commitIndex()) {
            // Real nodes exchange the ages of grants too, so that a node that was away does not start the leases anew.
            long now = scheduler.nowNanos();
            replica.mergeGrantTimes(GrantTimes.of(leader.replica.copy().holders(), now), now);
            commit(leader.commitIndex());
        }
    }

    int commitIndex() {
        return Math.toIntExact(replica.progress().appliedIndex());
    }

    void commit(int lastIndex) {
        while (commitIndex() < lastIndex) {
            int index = commitIndex() + 1;
            LogEntry entry = log.entryAt(index);
            boolean counted = replica.apply(entry, index, scheduler.nowNanos());
            tell(() -> loop.applied(entry, index, counted));
        }
    }

    private void tell(Runnable news) {
        news.run();
        loop.flush();
    }
}
