package io.ticketing.net;

import io.ticketing.problem.Problem;

/**
 * The pipeline event that a server has not answered for a second or two, and that its host name no longer resolves to
 * the IP address of the connection. The server may still be alive, because some DNS servers return only a part of a
 * name's addresses. The event repeats every second while both conditions hold. This class is internal.
 *
 * @param host the name that was resolved
 */
public record HostMoved(String host) {
    /** Returns the reason for closing the connection. */
    public Problem problem() {
        return Problem.of("host.moved", host);
    }
}
