package io.ticketing.app.operations.analysis.ledger;

import java.util.Map;
import java.util.Optional;

/**
 * The account of one pattern or client for a time window. Instances are immutable.
 *
 * @param usual what a calm period of the same length usually sums up to; empty if too little calm time was observed
 */
public record Balance(Tally recent, Optional<Tally> usual) {
    /** The account of something that has had no traffic. */
    public static final Balance NONE = new Balance(Tally.of(Map.of()), Optional.empty());
}
