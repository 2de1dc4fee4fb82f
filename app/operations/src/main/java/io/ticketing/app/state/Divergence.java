package io.ticketing.app.state;

/**
 * Two nodes that have applied the same entries and have not the same state: at least one of them is wrong.
 *
 * @param one a slot
 * @param other another slot
 * @param appliedIndex of both
 * @param oneChecksum of the first node's state there
 * @param otherChecksum of the other's
 * @param acknowledged whether the operator has seen it
 */
public record Divergence(
        int one, int other, long appliedIndex, long oneChecksum, long otherChecksum, boolean acknowledged) {
    /** Whether this node is one of them. */
    public boolean concerns(int slot) {
        return one == slot || other == slot;
    }

    boolean isBetween(int slot, int another) {
        return concerns(slot) && concerns(another) && slot != another;
    }

    Divergence acknowledge() {
        return new Divergence(one, other, appliedIndex, oneChecksum, otherChecksum, true);
    }
}
