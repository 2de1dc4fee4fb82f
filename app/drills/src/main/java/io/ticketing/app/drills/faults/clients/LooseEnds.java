package io.ticketing.app.drills.faults.clients;

import java.util.OptionalLong;

/**
 * What a client leaves behind if it sends nothing more. The relay does not know why a process ends, so only this tells a
 * client that has finished from one that a fault has stopped. Instants are values of {@link System#nanoTime}.
 *
 * @param lastReply what became of the client's newest request
 * @param hasUnreleasedLock whether its newest process has not released a lock that it held at or after its last request.
 *     A marker does not count, because it is meant to expire.
 * @param cutNanos when a fault closed one of its connections, unless a request or a reply has followed
 * @param endedNanos when its newest process ended, if it has
 */
public record LooseEnds(Reply lastReply, boolean hasUnreleasedLock, OptionalLong cutNanos, OptionalLong endedNanos) {
    public static final LooseEnds NONE =
            new LooseEnds(Reply.SUCCESS, false, OptionalLong.empty(), OptionalLong.empty());

    /** The reply to a request, as far as it has reached the client. */
    public enum Reply {
        /** The key was granted or released. */
        SUCCESS,
        /** The node gave any other answer. */
        FAILURE,
        MISSING
    }
}
