package io.ticketing.app.operations.state;

/**
 * A change of leader, as the console observed it.
 *
 * @param atNanos when the new leader took over, by the local monotonic clock
 * @param wallMillis the same moment by the new leader's wall clock, in milliseconds since 1970
 * @param from the previous leader's index in the cluster, or {@link NodeState#NO_SLOT} if no earlier leader was
 *     observed
 * @param to the new leader's index in the cluster
 * @param term the new leader's term
 * @param leaderlessNanos the time from the last sign of the old leader until the takeover that the new leader reports; 0
 *     if no earlier leader was observed
 */
public record LeaderChange(long atNanos, long wallMillis, int from, int to, long term, long leaderlessNanos) {
    /**
     * Returns whether both changes have the same new leader and term. This matches a change seen live with its copy in
     * the history.
     */
    public boolean isSameAs(LeaderChange other) {
        return to == other.to && term == other.term;
    }

    /** Returns whether this is merely the first leader that was observed, and not a real change. */
    public boolean isFirst() {
        return from == NodeState.NO_SLOT;
    }

    /** Returns whether the term is known. Terms start at 1, and a relay cannot see them. */
    public boolean hasTerm() {
        return term != 0;
    }
}
