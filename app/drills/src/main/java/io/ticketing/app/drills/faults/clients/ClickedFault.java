package io.ticketing.app.drills.faults.clients;

import java.util.OptionalLong;

/**
 * A fault that the user injected into one of their clients by a click. Instants are values of {@link System#nanoTime}.
 *
 * @param ordinal the client's position among the clients that were connected at the click, counted from 1. Unlike
 *     the client's id, it does not grow when the user restarts the application.
 * @param undoneNanos when the user undid the fault; empty if it still lasts or has ended by itself
 */
public record ClickedFault(ClientFault fault, int ordinal, long atNanos, OptionalLong undoneNanos) {
    public ClickedFault undoneAt(long nanos) {
        return new ClickedFault(fault, ordinal, atNanos, OptionalLong.of(nanos));
    }
}
