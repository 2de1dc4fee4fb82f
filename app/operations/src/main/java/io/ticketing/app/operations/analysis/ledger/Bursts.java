package io.ticketing.app.operations.analysis.ledger;

import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Failures that come in bursts, each too short for an incident and too far from the next for a reader's window.
 *
 * @param pauseNanos the longest time from one burst to the next, in whole minutes
 */
public record Bursts(Harm harm, long pauseNanos) {
    /** Each of three periods of this length must have twice the usual share of failures. */
    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(8);

    private static final int PERIODS = 3;

    /** Harm that returns within this time is the same trouble. */
    public static final long LONGEST_PAUSE_NANOS = 2 * PERIOD_NANOS;

    private static final long MINUTE = TimeWindow.MINUTE.nanos();

    /** Returns the bursts if the last of them is in the reader's window. */
    public static Optional<Bursts> find(HarmReader in) {
        double usualShare = Failures.twiceUsualShareOf(in.ofPattern());
        Slices window = in.window();
        Slices latest = window.where(Bursts::isBurst);
        if (latest.isEmpty() || !Failures.areLost(window, in.bar(), usualShare)) {
            return Optional.empty();
        }
        long untilNanos = latest.endNanos();
        long fromNanos = Ledger.floor(untilNanos, MINUTE) - PERIODS * PERIOD_NANOS;
        Slices minutes = Slices.of(in.ledger(), MINUTE, fromNanos, untilNanos);
        Slices bursts = minutes.where(Bursts::isBurst);
        boolean isInEarlierPeriods = LongStream.range(0, PERIODS - 1)
                .map(period -> fromNanos + period * PERIOD_NANOS)
                .allMatch(
                        nanos -> Failures.areLost(minutes.between(nanos, nanos + PERIOD_NANOS), in.bar(), usualShare));
        if (!isInEarlierPeriods
                || bursts.size() < 2
                || !Failures.areLost(minutes, in.bar(), in.bar().ofShare * Failures.ALWAYS_HARMFUL_SHARE)) {
            return Optional.empty();
        }
        Harm harm = new Harm(Harm.Level.FAILURES, bursts.beginNanos(), untilNanos, minutes.sum(), Optional.empty());
        return Optional.of(new Bursts(harm, bursts.longestStepNanos()));
    }

    private static boolean isBurst(Tally sums) {
        return Failures.lostShareOf(sums) >= Failures.ALWAYS_HARMFUL_SHARE;
    }
}
