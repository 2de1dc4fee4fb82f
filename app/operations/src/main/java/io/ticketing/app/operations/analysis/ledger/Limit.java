package io.ticketing.app.operations.analysis.ledger;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What one kind of harm must show in one period to reach a {@link Bar}.
 *
 * @param isHurt selects the slices of the period that show the harm
 * @param lasts decides whether those are enough slices
 * @param level judges how much harm they show; empty if it is too little
 * @param sums returns the figures that describe the harm
 * @param usual returns the calm time to compare those with
 */
record Limit(
        Slices period,
        Predicate<Tally> isHurt,
        Predicate<Slices> lasts,
        Function<Slices, Optional<Harm.Level>> level,
        Function<Slices, Tally> sums,
        Function<Slices, Optional<Tally>> usual) {
    /** Waits and refusals grow much faster than the load does, so only this factor is far beyond the usual. */
    static final int FAR_BEYOND = 10;

    /** By chance, a request for a busy key waits for this many holds. */
    static final int FEW_HOLDS = 3;
}
