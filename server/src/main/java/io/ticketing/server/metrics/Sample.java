package io.ticketing.server.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.ticketing.observer.proto.NodeFigures;
import java.util.List;

/**
 * The values that were read from the lock loop at one instant. Immutable.
 *
 * @param atNanos the time of the sample on the loop's clock
 * @param raftState the node's role, term, leader and log indexes
 */
record Sample(long atNanos, List<MetricSnapshot> locks, NodeFigures raftState) {}
