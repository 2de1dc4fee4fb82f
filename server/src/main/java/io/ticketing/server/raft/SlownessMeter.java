package io.ticketing.server.raft;

import java.util.concurrent.CompletableFuture;

/** Feeds {@link ElectionTimeouts} with what this node knows of its disk, its leader and the other nodes. */
final class SlownessMeter {
    private final StatusReader status;
    private final RaftNodeComponents components;
    private final PendingWriteMeter pendingWrite;
    private int lastLeader = -1;

    SlownessMeter(StatusReader status, RaftNodeComponents components) {
        this.status = status;
        this.components = components;
        this.pendingWrite =
                new PendingWriteMeter(components.timeouts().configured().minMillis(), this::askIfFollowed);
    }

    /** Does not block. Call it again and again, from one thread at a time. */
    void measure() {
        int leader = status.leaderSlot();
        lastLeader = leader < 0 ? lastLeader : leader;
        components.silences().takeReplaced().ifPresent(this::askIfAlive);
        ElectionTimeouts timeouts = components.timeouts();
        timeouts.committed(status.commitIndex());
        timeouts.expectSilence(components.silences().expectedNanos(nowNanos()));
        int needed = RaftPeers.neededAmong(status.otherMembers());
        timeouts.awaitWrite(pendingWrite.nanos(status.read(_ -> 0), needed));
        timeouts.measured(
                components.disk().state().flushNanos(), components.peers().latest(), needed, lastLeader);
    }

    private CompletableFuture<Boolean> askIfFollowed() {
        long term = status.term();
        return components
                .statusClient()
                .hasMajority(
                        status.otherMembers(), node -> node.term() == term && node.role() == RaftStatus.Role.FOLLOWER);
    }

    private void askIfAlive(LeaderSilences.Contact replaced) {
        var _ = components.statusClient().pollAsync(replaced.slot()).thenAccept(answer -> {
            if (answer.isPresent()) {
                components.silences().answered(replaced, nowNanos());
            }
        });
    }

    private long nowNanos() {
        return components.nanoTime().getAsLong();
    }
}
