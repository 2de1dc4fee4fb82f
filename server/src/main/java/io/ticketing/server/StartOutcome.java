package io.ticketing.server;

/** The result of starting a server. */
public sealed interface StartOutcome {
    /** The server is running and all its listeners are bound. The caller must close the server. */
    record Started(TicketingServer server) implements StartOutcome {}

    /**
     * The start failed, and any ports that were already bound have been closed.
     *
     * @param problem a message for the user: what happened, at which address, and what to do
     * @param isTransient whether a later start with the same settings and data may succeed, for example when a host
     *     name does not resolve yet
     */
    record Failed(String problem, boolean isTransient) implements StartOutcome {}
}
