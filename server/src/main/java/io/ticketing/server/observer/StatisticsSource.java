package io.ticketing.server.observer;

import io.ticketing.observer.MessageEncoder;
import io.ticketing.observer.proto.LimitUse;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.RowCount;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.lock.LockState;
import io.ticketing.server.loop.FrontEndCounters;
import io.ticketing.server.loop.LockSource;
import io.ticketing.server.loop.RowCounts;

/** Collects a server's statistics. Read them only on the lock table's thread. */
public record StatisticsSource(
        LockSource loop, FrontEndCounters frontEnds, RowCounts rows, RaftStatusSource node, long startedNanos) {
    private static final long NANOS_PER_MILLI = 1_000_000L;

    /** Creates the source for a server that starts now. */
    public StatisticsSource(LockSource loop, FrontEndCounters frontEnds, RowCounts rows, RaftStatusSource node) {
        this(loop, frontEnds, rows, node, loop.nowNanos());
    }

    /** Returns a builder with the node's Raft state: role, term, leader, log indexes and checksum. */
    public NodeFigures.Builder raftState() {
        NodeFigures.Builder place = NodeFigures.newBuilder();
        node.describe(place);
        return place;
    }

    NodeFigures.Builder read() {
        LockState state = loop.state();
        NodeFigures.Builder figures = raftState()
                .setKeys(state.keyCount())
                .setHeld(state.grantedKeyCount() - state.lapsedCount())
                .setExpired(state.lapsedCount())
                .setWaiters(state.waiterCount())
                .setConnections(frontEnds.openCount())
                .setHighestToken(state.highestToken())
                .setUptimeMillis((loop.nowNanos() - startedNanos) / NANOS_PER_MILLI)
                .setHeapUsedBytes(heapUsedBytes())
                .setHeapMaxBytes(Runtime.getRuntime().maxMemory())
                .setLimitUse(LimitUse.newBuilder()
                        .setWaitersPerKey(state.longestQueue())
                        .setPipelinedPerConnection(loop.connections().maxUnanswered()))
                .setProtocolErrors(frontEnds.protocolErrorCount())
                .setConnectionsRefused(frontEnds.refusedCount())
                .addAllRecentRefusals(frontEnds.recentRefusals(startedNanos, loop.nowNanos()));
        for (MatrixRow row : MatrixRow.values()) {
            figures.addRowCounts(
                    RowCount.newBuilder().setRow(MessageEncoder.row(row)).setCount(rows.of(row)));
        }
        return figures;
    }

    private static long heapUsedBytes() {
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
