package io.ticketing.app.state;

/**
 * A node took over, as the console saw it.
 *
 * @param atNanos when, by the local monotonic clock
 * @param wallMillis the same by the new leader's wall clock, since 1970
 * @param from the slot that led before, or {@link NodeState#NO_SLOT} if none was seen to
 * @param to the slot that leads from then on
 * @param term of the new leader
 * @param withoutNanos how long no leader was seen: from the last word of the old one to when the new one began, as it says;
 *     0 if none was seen before
 */
public record LeaderChange(long atNanos, long wallMillis, int from, int to, long term, long withoutNanos) {
    /** Whether both tell of the same leader in the same term, as seen live and by a past. */
    public boolean isSameAs(LeaderChange other) {
        return to == other.to && term == other.term;
    }

    /** Whether this is only the first leader that was seen. */
    public boolean isFirst() {
        return from == NodeState.NO_SLOT;
    }
}
