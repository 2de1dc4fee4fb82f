package io.ticketing.server.raft;

import java.util.List;

/** Feeds {@link ElectionTimeouts} with what this node knows of its disk, its leader and the other nodes. */
final class SlownessMeter {
    private final StatusReader status;
    private final RaftNodeComponents components;
    private int lastLeader = -1;

    SlownessMeter(StatusReader status, RaftNodeComponents components) {
        this.status = status;
        this.components = components;
    }

    /** Does not block. Call it again and again, from one thread at a time. */
    void measure() {
        int leader = status.leaderSlot();
        lastLeader = leader < 0 ? lastLeader : leader;
        components.silences().takeReplaced().ifPresent(this::askIfAlive);
        components.timeouts().committed(status.commitIndex());
        components
                .timeouts()
                .measured(
                        components.silences().expectedNanos(nowNanos()),
                        components.disk().state().flushNanos(),
                        components.peers().latest(),
                        RaftPeers.majorityOf(status.members().size()) - 1,
                        lastLeader);
    }

    private void askIfAlive(LeaderSilences.Contact replaced) {
        var _ = components
                .statusClient()
                .atLeast(1, List.of(replaced.slot()), _ -> true)
                .thenAccept(isAlive -> {
                    if (isAlive) {
                        components.silences().answered(replaced, nowNanos());
                    }
                });
    }

    private long nowNanos() {
        return components.nanoTime().getAsLong();
    }
}
