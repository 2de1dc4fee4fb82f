package io.ticketing.app.drills.faults.clients;

import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.server.relay.RelayedRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** Follows the requests of one connection until their replies arrive. The lock of {@link ClientTraffic} guards it. */
final class AwaitedReplies {
    /**
     * A reply on its way to the client.
     *
     * @param onLoss takes the instant at which the connection closed, if that was before the arrival
     */
    private record Delivery(OpenRequest request, long atNanos, LongConsumer onArrival, LongConsumer onLoss) {}

    private final Map<Long, OpenRequest> unanswered = new HashMap<>();
    private final Queue<Delivery> underway =
            new PriorityQueue<>(1, (one, other) -> Long.signum(one.atNanos() - other.atNanos()));
    private Optional<OpenRequest> dropped = Optional.empty();
    /** A later request than the dropped one can be sent before the drop, as the release of a handover is. */
    private long newestIdAtDrop;
    /** Replies reach the client no earlier than this, because they queue behind a delayed one. */
    private long blockedUntilNanos;

    AwaitedReplies(long openedNanos) {
        blockedUntilNanos = openedNanos;
    }

    void expect(OpenRequest open) {
        unanswered.put(open.request().id(), open);
    }

    Optional<OpenRequest> answered(RelayedRequest request) {
        return Optional.ofNullable(unanswered.remove(request.id()));
    }

    void blockUntil(long nanos) {
        blockedUntilNanos = arrivalOf(nanos);
    }

    /** Returns when a reply that is sent at this instant reaches the client. */
    long arrivalOf(long sentNanos) {
        return Instants.later(blockedUntilNanos, sentNanos);
    }

    void send(OpenRequest request, long sentNanos, LongConsumer onArrival, LongConsumer onLoss) {
        underway.add(new Delivery(request, arrivalOf(sentNanos), onArrival, onLoss));
    }

    void drop(OpenRequest request) {
        dropped = Optional.of(request);
        newestIdAtDrop = request.asker().tally().newestRequestId();
    }

    void deliverUntil(long nowNanos) {
        while (!underway.isEmpty() && nowNanos - underway.element().atNanos() >= 0) {
            Delivery due = underway.remove();
            due.onArrival().accept(due.atNanos());
        }
    }

    /** Returns the requests whose replies can still come. */
    Stream<OpenRequest> pending() {
        return Stream.concat(unanswered.values().stream(), underway.stream().map(Delivery::request));
    }

    /** Returns the request whose reply was dropped, unless its client has sent another one since the drop. */
    Optional<OpenRequest> lost() {
        return dropped.filter(open -> open.asker().tally().newestRequestId() == newestIdAtDrop);
    }

    boolean isEmpty() {
        return unanswered.isEmpty() && underway.isEmpty() && lost().isEmpty();
    }

    /** Gives up all replies, because the connection has closed. */
    void abandon(long atNanos) {
        for (OpenRequest open : unanswered.values()) {
            if (open instanceof OpenRequest.Acquire acquire) {
                acquire.span().end(WaitOutcome.UNANSWERED, atNanos);
            }
        }
        underway.forEach(delivery -> delivery.onLoss().accept(atNanos));
        unanswered.clear();
        underway.clear();
        dropped = Optional.empty();
    }
}
