package io.ticketing.server;

/**
 * Simulated activity that a server handles and records in its history before it serves anyone else. The demo uses it
 * together with clocks that run fast, so that an hour passes in about a second.
 */
@FunctionalInterface
public interface Simulation {

    /**
     * Applies the commands of the next short period to the server's loop, and advances the server's clocks to the end
     * of that period. The server then takes a sample for its history. This method is called on the loop thread.
     *
     * @return false if this was the last period, after which the clocks must run at normal speed
     */
    boolean advance(TicketingServer server);
}
