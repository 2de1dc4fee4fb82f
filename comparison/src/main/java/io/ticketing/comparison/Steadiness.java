package io.ticketing.comparison;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether the two sides of a comparison run at a steady speed. If one does not, their ratio depends on when it is taken.
 *
 * <p>A shared machine is noisy in two ways. Single rounds are outliers, so only medians of several rounds are compared. The whole
 * machine also changes its speed, so a side's change counts only as far as the other side did not change with it.
 */
final class Steadiness {
    /** With fewer, one outlier decides the median of a half. */
    static final int MIN_MEASURED_ROUNDS = 6;

    private static final int WINDOW_ROUNDS = 5;
    private static final double MAX_GAIN_WHEN_WARM = 1.1;
    private static final double MAX_CHANGE_BETWEEN_HALVES = 1.3;
    /** This limit is wider, because the fastest part of a warm-up was also its luckiest. */
    private static final double MAX_LOSS_SINCE_WARM_UP = 1.5;

    private Steadiness() {}

    /** Whether the last five rounds were at most a tenth faster than the five before them. Needs ten rounds. */
    static boolean isWarm(Speeds side) {
        int last = side.rounds() - WINDOW_ROUNDS;
        return side.median(last, WINDOW_ROUNDS)
                <= MAX_GAIN_WHEN_WARM * side.median(last - WINDOW_ROUNDS, WINDOW_ROUNDS);
    }

    /**
     * Returns a sentence for each drift of either side, and nothing if both were steady.
     *
     * @param warmUpRounds how many of the rounds, at least five, came before the measured ones
     */
    static List<String> drifts(Speeds ours, Speeds theirs, int warmUpRounds) {
        return Stream.of(
                        betweenHalves(ours, theirs, warmUpRounds),
                        betweenHalves(theirs, ours, warmUpRounds),
                        sinceWarmUp(ours, theirs, warmUpRounds),
                        sinceWarmUp(theirs, ours, warmUpRounds))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> betweenHalves(Speeds side, Speeds other, int warmUpRounds) {
        int half = (side.rounds() - warmUpRounds) / 2;
        int second = side.rounds() - half;
        Change change = new Change(side.median(warmUpRounds, half), side.median(second, half));
        Change otherChange = new Change(other.median(warmUpRounds, half), other.median(second, half));
        return change.factorBeyond(otherChange) > MAX_CHANGE_BETWEEN_HALVES
                ? Optional.of(side.name() + " went " + change + " between the halves of the measured rounds, while the"
                        + " other side went " + otherChange + ".")
                : Optional.empty();
    }

    /** A side that decays has lost most of its speed before the measured rounds begin, and may look steady in them. */
    private static Optional<String> sinceWarmUp(Speeds side, Speeds other, int warmUpRounds) {
        int fastest = IntStream.rangeClosed(0, warmUpRounds - WINDOW_ROUNDS)
                .boxed()
                .max(Comparator.comparingDouble(from -> side.median(from, WINDOW_ROUNDS)))
                .orElseThrow();
        int measured = side.rounds() - warmUpRounds;
        Change change = new Change(side.median(fastest, WINDOW_ROUNDS), side.median(warmUpRounds, measured));
        Change otherChange = new Change(other.median(fastest, WINDOW_ROUNDS), other.median(warmUpRounds, measured));
        return change.isLoss() && change.factorBeyond(otherChange) > MAX_LOSS_SINCE_WARM_UP
                ? Optional.of(side.name() + " fell " + change + " between its warm-up and the measured rounds, while"
                        + " the other side went " + otherChange + ".")
                : Optional.empty();
    }

    /** Two speeds of one side, in operations a second. */
    private record Change(double before, double after) {
        boolean isLoss() {
            return after < before;
        }

        /** The factor of this change, without the part that the other side shares. */
        double factorBeyond(Change other) {
            return isLoss() == other.isLoss() ? factor() / other.factor() : factor();
        }

        private double factor() {
            return Math.max(before, after) / Math.min(before, after);
        }

        @Override
        public String toString() {
            return String.format("from %,.0f to %,.0f operations a second", before, after);
        }
    }
}
