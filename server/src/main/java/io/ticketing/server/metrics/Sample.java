package io.ticketing.server.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.ticketing.observer.proto.NodeFigures;
import java.util.List;

/**
 * Everything that was read on the lock loop at one instant. Immutable.
 *
 * @param atNanos by the loop's clock
 * @param place role, term, leader and indexes
 */
record Sample(long atNanos, List<MetricSnapshot> locks, NodeFigures place) {}
