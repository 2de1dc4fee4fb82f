package io.ticketing.app.drills.faults.clients;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * A request to inject a fault into a client.
 *
 * @param client the id of the client; if it is empty, the fault hits the client to which the event happens. The
 *     faults {@code time-out} and {@code busy} then hit all clients.
 * @param event the event that starts the fault. Without one, the fault starts at the next grant, except that a given
 *     client is cut at once, and is paused at once if it holds a lock. The faults {@code time-out} and {@code busy}
 *     start at the next acquire, and with an event refuse only its keys.
 * @param duration how long a reply is delayed, a process is paused or acquires are refused, if not the default
 * @param moment for a pause on a grant, the share of the usual work after which it begins, from 0 to 1; by default a half
 */
public record FaultOrder(
        ClientFault fault,
        OptionalInt client,
        Optional<ClientEvent> event,
        Optional<Duration> duration,
        OptionalDouble moment) {

    /** Creates an order without a moment. */
    public FaultOrder(ClientFault fault, OptionalInt client, Optional<ClientEvent> event, Optional<Duration> duration) {
        this(fault, client, event, duration, OptionalDouble.empty());
    }
    /** Returns an order that hits this client as soon as possible. */
    public static FaultOrder of(ClientFault fault, int client) {
        return new FaultOrder(fault, OptionalInt.of(client), Optional.empty(), Optional.empty());
    }
}
