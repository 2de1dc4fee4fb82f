package io.ticketing.server.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import java.util.Map;

/**
 * Says for how long a server that should serve clients has been held up, and by what. A follower serves nobody anyway,
 * so nothing holds it up.
 *
 * @param state the newest sample of the server's role and log
 * @param sampleAgeNanos the time since the lock table's thread took that sample
 * @param startingNanos how long the server has been starting, or 0 once it has started
 */
record StallMetrics(NodeFigures state, long sampleAgeNanos, long startingNanos) {
    void addTo(MetricsBuilder out) {
        out.gauge(
                "ticketing_stalled_seconds",
                "How long a single server or a leader has been waiting for each thing that it needs to serve clients.",
                Map.of(
                        on("commit"), secondsOf(state.getUncommittedMillis() / 1e3),
                        on("disk"), secondsOf(state.getDisk().getFlushMillis() / 1e3),
                        on("loop"), secondsOf(sampleAgeNanos / 1e9),
                        on("start"), secondsOf(startingNanos / 1e9)));
    }

    private static Labels on(String what) {
        return Labels.of("step", what);
    }

    /** An elected node reports the role of candidate until it has taken over, but it already owes a commit. */
    private double secondsOf(double seconds) {
        boolean shouldServe = state.getRole() == Role.ROLE_SINGLE
                || state.getRole() == Role.ROLE_LEADER
                || state.getUncommittedMillis() > 0;
        return shouldServe ? seconds : 0;
    }
}
