package io.ticketing.server.relay;

import java.time.Duration;

/**
 * Decides whether and when a client gets a reply. Drills use a gate to inject faults; {@code ticketing relay} has none.
 * The relay calls it on its thread, directly after {@link RelayListener#replied}.
 */
@FunctionalInterface
public interface ReplyGate {
    Verdict PASS = new Pass();
    Verdict DROP = new Drop();
    Verdict CUT = new Cut();

    Verdict decide(RelayedConnection connection, RelayedReply reply);

    /** What happens to one reply. */
    sealed interface Verdict {}

    /** The client gets the reply. */
    record Pass() implements Verdict {}

    /** The client gets the reply after this time. The connection's later replies wait behind it, as they would in TCP. */
    record Delay(Duration time) implements Verdict {}

    /** The client never gets the reply, and the connection stays open. */
    record Drop() implements Verdict {}

    /** The client gets the earlier replies but not this one, and the relay closes both sides of the connection. */
    record Cut() implements Verdict {}
}
