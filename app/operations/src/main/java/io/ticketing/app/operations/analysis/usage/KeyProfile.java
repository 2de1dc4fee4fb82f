package io.ticketing.app.operations.analysis.usage;

import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.Optional;

/**
 * What is normal for a key or a pattern. Instances are immutable.
 *
 * @param inferred the use that the traffic shows, if it shows one
 * @param declared what the table of names says
 */
public record KeyProfile(Optional<KeyUse> inferred, Expectation declared, Optional<TypicalHold> typicalHold) {
    /** Nothing is known. */
    public static final KeyProfile UNKNOWN = new KeyProfile(Optional.empty(), Expectation.NONE, Optional.empty());

    /** Returns the declared use, or else the inferred one. */
    public Optional<KeyUse> use() {
        return declared.use().isPresent() ? declared.use() : inferred;
    }

    public boolean is(KeyUse use) {
        return use().equals(Optional.of(use));
    }

    /** Returns whether holds are meant to last for their whole lease, so that their length says nothing. */
    public boolean isMeantToStay() {
        return is(KeyUse.LEADER) || is(KeyUse.MARKER);
    }

    /** Returns the longest hold that was declared to be normal, or 0. */
    public long declaredHoldNanos() {
        return declared.longestHoldNanos();
    }

    /** Returns whether enough is known to call a hold too long. A job runs seldom, so one of its runs must do. */
    public boolean isHoldKnown() {
        return declared.longestHold().isPresent()
                || typicalHold
                        .filter(usual -> usual.isWellKnown() || is(KeyUse.JOB))
                        .isPresent();
    }

    /** Returns whether a hold is known to be of ordinary length. A rare long hold counts as long as it hurts nobody. */
    public boolean isUsual(long heldNanos, boolean isHarmless) {
        if (declared.longestHold().isPresent()) {
            return heldNanos <= declaredHoldNanos();
        }
        return typicalHold
                .filter(usual ->
                        heldNanos <= usual.longestOrdinaryNanos() || (usual.hasPrecedent(heldNanos) && isHarmless))
                .isPresent();
    }
}
