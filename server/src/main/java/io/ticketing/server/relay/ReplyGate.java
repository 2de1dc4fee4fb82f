package io.ticketing.server.relay;

import java.time.Duration;
import java.util.Optional;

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

    /**
     * Decides whether the relay answers an acquire itself. If it does, neither the server nor the listener learns of the
     * request, and {@link #decide} is not asked about the answer. The relay forwards an acquire without asking
     * if the client does not read its replies, or if 1,024 refusals are outstanding on its connection.
     */
    default Optional<Refusal> screen(RelayedConnection connection, RelayedRequest.Acquire acquire) {
        return Optional.empty();
    }

    /**
     * The relay's own answer to an acquire. The connection's other replies do not wait for it. It is
     * dropped if the connection ends first.
     *
     * @param outcome {@code TIMED_OUT} or {@code BUSY}
     */
    record Refusal(RelayedReply.Outcome outcome, Duration delay) {
        public Refusal {
            if (outcome != RelayedReply.Outcome.TIMED_OUT && outcome != RelayedReply.Outcome.BUSY) {
                throw new IllegalArgumentException("The relay cannot answer an acquire with " + outcome + ".");
            }
        }
    }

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
