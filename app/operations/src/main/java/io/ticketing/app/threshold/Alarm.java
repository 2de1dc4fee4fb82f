package io.ticketing.app.threshold;

import java.util.Optional;

/**
 * A threshold was passed. Immutable.
 *
 * @param number tells it from others, in the order of their starts
 * @param end when it was passed no more; empty while it stands
 * @param worst the highest figure since the start: waiters, nanoseconds, percent, refusals a second or a count, as the
 *     threshold has it; of a node that is down for how many nanoseconds
 * @param isHeardByOthers of a node that is not seen: whether other nodes have heard it all the while, so that it is not down
 */
public record Alarm(
        long number,
        Threshold threshold,
        AlarmSubject about,
        Moment start,
        Optional<Moment> end,
        double worst,
        boolean isHeardByOthers) {
    private static final double NANOS_PER_SECOND = 1e9;

    /** An alarm that is not about a node which others hear. */
    public Alarm(
            long number, Threshold threshold, AlarmSubject about, Moment start, Optional<Moment> end, double worst) {
        this(number, threshold, about, start, end, worst, false);
    }

    /** Whether it goes on. */
    public boolean stands() {
        return end.isEmpty();
    }

    /** The highest figure as it is written down for programs: times in seconds, others as they are. */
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
        return new Alarm(number + taken, threshold, about, start, end, worst, isHeardByOthers);
    }

    Alarm worsened(double figure, boolean isHeardNow) {
        return new Alarm(number, threshold, about, start, end, Math.max(worst, figure), isHeardByOthers && isHeardNow);
    }

    Alarm ended(Moment when) {
        return new Alarm(number, threshold, about, start, Optional.of(when), worst, isHeardByOthers);
    }
}
