package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.output.export.ClockMapping;
import java.util.Optional;

/**
 * A period in which a threshold was exceeded. Instances are immutable.
 *
 * @param number identifies the alarm; alarms are numbered in the order in which they start
 * @param end when the threshold was no longer exceeded; empty while the alarm is active
 * @param worst the highest value since the start, in the threshold's unit: waiters, nanoseconds, percent, refusals per
 *     second or a count. For a node that is down, it is the downtime in nanoseconds
 * @param isReachableByPeers for an unreachable node, whether other nodes were in contact with it the whole time, which
 *     means that it is not down
 */
public record Alarm(
        long number,
        Threshold threshold,
        AlarmSubject about,
        ClockMapping start,
        Optional<ClockMapping> end,
        double worst,
        boolean isReachableByPeers) {
    private static final double NANOS_PER_SECOND = 1e9;

    /** Returns whether the alarm is still active. */
    public boolean isActive() {
        return end.isEmpty();
    }

    /** Returns the highest value for machine-readable output: durations in seconds, and other values unchanged. */
    public double worstInSeconds() {
        return switch (threshold) {
            case Threshold.WaitTime _, Threshold.NodeDown _ -> worst / NANOS_PER_SECOND;
            case Threshold.Waiters _,
                    Threshold.Share _,
                    Threshold.Rate _,
                    Threshold.Expiries _,
                    Threshold.LeaderChanges _ -> worst;
        };
    }

    Alarm numberedAfter(long taken) {
        return new Alarm(number + taken, threshold, about, start, end, worst, isReachableByPeers);
    }

    Alarm worsened(double figure, boolean isHeardNow) {
        return new Alarm(
                number, threshold, about, start, end, Math.max(worst, figure), isReachableByPeers && isHeardNow);
    }

    Alarm ended(ClockMapping when) {
        return new Alarm(number, threshold, about, start, Optional.of(when), worst, isReachableByPeers);
    }
}
