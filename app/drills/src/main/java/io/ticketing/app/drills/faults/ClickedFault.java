package io.ticketing.app.drills.faults;

import io.ticketing.app.drills.faults.clients.ClientFault;
import java.util.OptionalLong;

/**
 * A fault that the user injected into the local cluster by a click. Instants are values of {@link System#nanoTime}.
 *
 * @param undoneNanos when the user undid the fault; empty if it still lasts or has ended by itself
 */
public record ClickedFault(Target target, long atNanos, OptionalLong undoneNanos) {
    /** What was done, and to whom. */
    public sealed interface Target {}

    /** A fault of a node or a link. If a link had the leader at one end, that end is the fault's slot. */
    public record OnNode(PlacedFault fault, boolean onLeader) implements Target {}

    /**
     * A fault of one of the user's clients.
     *
     * @param ordinal the client's position among the clients that were connected at the click, counted from 1. Unlike
     *     the client's id, it does not grow when the user restarts the application.
     */
    public record OnClient(ClientFault fault, int ordinal) implements Target {}

    public ClickedFault undoneAt(long nanos) {
        return new ClickedFault(target, atNanos, OptionalLong.of(nanos));
    }
}
