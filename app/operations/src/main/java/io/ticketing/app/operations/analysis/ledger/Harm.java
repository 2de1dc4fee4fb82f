package io.ticketing.app.operations.analysis.ledger;

import java.util.Optional;

/**
 * Failures or delays that have lasted for a while. Instances are immutable.
 *
 * @param sinceNanos when the harm began, as far as the examined period reaches back; from the local monotonic clock
 * @param untilNanos the end of the last slice that shows it
 * @param recent the sums of the time of the harm
 * @param usual the sums of the calm time before then, if there was enough of it
 */
public record Harm(Level level, long sinceNanos, long untilNanos, Tally recent, Optional<Tally> usual) {
    /** How bad the harm is. The worst level comes first. */
    public enum Level {
        /** A large share of the requests fails. */
        FAILURES,
        /** Tries that used to be granted are refused, so that less work gets done. */
        REFUSALS,
        /** Many requests wait long. */
        LONG_WAITS,
        /** Requests wait longer than usual, which chance alone could cause. */
        LONGER_WAITS,
        /** There is always a queue, and there may always have been one. */
        STANDING_QUEUE;

        /** Returns how much of this kind of harm a period has. */
        long amountIn(Tally sums) {
            return switch (this) {
                case FAILURES -> sums.unexpected().failures() + sums.get(Item.REFUSED_CONNECTIONS);
                case REFUSALS -> sums.unexpected().polls();
                case LONG_WAITS, LONGER_WAITS, STANDING_QUEUE ->
                    sums.unexpected().waitedNanos();
            };
        }

        Optional<Level> when(boolean isReached) {
            return isReached ? Optional.of(this) : Optional.empty();
        }
    }

    /** Returns whether this harm deserves a warning even if no cause is known. */
    public boolean isLarge() {
        return level == Level.FAILURES || level == Level.REFUSALS || level == Level.LONG_WAITS;
    }

    /** Returns whether the time of this harm must be kept out of what is usual. */
    public boolean isUnusual() {
        return isLarge() || level == Level.LONGER_WAITS;
    }
}
