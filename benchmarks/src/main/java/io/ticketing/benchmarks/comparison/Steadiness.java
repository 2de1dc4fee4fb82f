package io.ticketing.benchmarks.comparison;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether the two services in a comparison run at a steady speed. If one does not, the ratio of their speeds
 * depends on when it is measured.
 *
 * <p>A shared machine is noisy in two ways. Single rounds can be outliers, so only medians of several rounds are
 * compared. The whole machine also changes its speed, so a change that both services share is not counted.
 */
final class Steadiness {
    /**
     * The medians of the first and the second half of the rounds are compared. With fewer rounds, one outlier could
     * decide such a median.
     */
    static final int MIN_MEASURED_ROUNDS = 6;

    static final int WINDOW_ROUNDS = 5;
    private static final double MAX_GAIN_WHEN_WARM = 1.1;
    private static final double MAX_CHANGE_BETWEEN_HALVES = 1.3;
    /**
     * The factor by which a service may slow down after its fastest warm-up rounds. It is generous, because those
     * rounds are partly fast by chance.
     */
    private static final double MAX_LOSS_SINCE_WARM_UP = 1.5;

    private Steadiness() {}

    /**
     * Returns whether the last five rounds were at most 10 % faster than the five before them. The service must have
     * run at least ten rounds.
     */
    static boolean isWarm(Speeds side) {
        int last = side.rounds() - WINDOW_ROUNDS;
        return side.median(last, WINDOW_ROUNDS)
                <= MAX_GAIN_WHEN_WARM * side.median(last - WINDOW_ROUNDS, WINDOW_ROUNDS);
    }

    /**
     * Returns a message for each lasting change in the speed of either service, or an empty list if both were steady.
     *
     * @param warmUpRounds the number of rounds before the measured ones, at least five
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

    /** Detects a service that slowed down during the warm-up. Such a service may look steady in the measured rounds. */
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

    /** An earlier and a later speed of one service, in operations a second. */
    private record Change(double before, double after) {
        boolean isLoss() {
            return after < before;
        }

        /**
         * Returns the factor by which this service's speed changed, divided by the other service's factor if both
         * speeds changed in the same direction.
         */
        double factorBeyond(Change other) {
            return isLoss() == other.isLoss() ? factor() / other.factor() : factor();
        }

        private double factor() {
            return Math.max(before, after) / Math.min(before, after);
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "from %,.0f to %,.0f operations a second", before, after);
        }
    }
}
