package io.ticketing.app.diagnosis;

import java.util.OptionalLong;

/**
 * What a diagnosis has looked at. Having no finding means something only within this. Instants are of the local monotonic clock. Immutable.
 *
 * @param fromNanos since when the server was observed, or an hour ago if that is later
 * @param heardNanos up to when it was observed
 * @param unobservedNanos how much of that time is missing
 * @param events how many events were seen
 * @param isLoadingHistory whether the server's history is being read, so that more findings may come
 * @param startedNanos when a single server that keeps no locks started, if nothing before that is known
 */
public record Scope(
        Sight sight,
        long fromNanos,
        long heardNanos,
        long unobservedNanos,
        long events,
        boolean isLoadingHistory,
        OptionalLong startedNanos) {
    static final Scope NONE = new Scope(Sight.NO_SERVER, 0, 0, 0, 0, false, OptionalLong.empty());

    /** Whether keys and events can be seen now. Only {@link #LIVE} may be shown as calm. */
    public enum Sight {
        /** No server is chosen. */
        NO_SERVER,
        /** A server is chosen, and nothing was seen of its keys yet. */
        NOT_YET,
        /** Keys and events are of now. */
        LIVE,
        /** They were seen before, and are not now. */
        INTERRUPTED
    }
}
