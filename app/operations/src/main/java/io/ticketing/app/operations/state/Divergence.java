package io.ticketing.app.operations.state;

/**
 * Two nodes that have applied the same log entries but have different states, so at least one of them is wrong.
 *
 * @param one the first node's index in the cluster
 * @param other the second node's index in the cluster
 * @param appliedIndex the log index that both nodes had applied
 * @param oneChecksum the checksum of the first node's state at that log index
 * @param otherChecksum the checksum of the second node's state at that log index
 * @param acknowledged whether the operator has acknowledged the warning
 */
public record Divergence(
        int one, int other, long appliedIndex, long oneChecksum, long otherChecksum, boolean acknowledged) {
    /** Returns whether the node with this index in the cluster is one of the two nodes that differ. */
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
