package io.ticketing.server.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.ticketing.observer.proto.NodeFigures;
import java.util.List;

/**
 * The lock metrics and the Raft state, read at one instant on the lock table's thread. Immutable.
 *
 * @param atNanos the time of the sample on the server's monotonic clock
 * @param raftState the node's role, term, leader and log indexes
 */
record Sample(long atNanos, List<MetricSnapshot> locks, NodeFigures raftState) {}
