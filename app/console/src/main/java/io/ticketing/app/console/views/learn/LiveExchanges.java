package io.ticketing.app.console.views.learn;

import io.ticketing.app.learn.lessons.run.WireBytes;
import io.ticketing.app.learn.simulation.SentRequest;
import io.ticketing.app.learn.simulation.StepEffect;
import io.ticketing.app.learn.simulation.StepOutcome;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Explains a server's events, together with the request behind each event if that request was observed. It keeps a
 * bounded number of requests.
 */
final class LiveExchanges {
    private static final int MAX_REQUESTS = 2_048;

    /**
     * Matches an outcome with its request. For an acquire, {@code number} is the owner; for a release, it is the token.
     */
    private record Identity(long connection, KeySet keys, long number) {}

    private final Texts texts = Texts.forPackageOf(LiveExchanges.class);
    private final MatrixFormatter formatter = new MatrixFormatter();
    private final Map<Identity, ReportedEvent> requests = new LinkedHashMap<>();

    void clear() {
        requests.clear();
    }

    /** Keeps a request until its outcome arrives. */
    void remember(ReportedEvent request) {
        boolean release = request.kind() == ObservedEvent.Kind.RELEASE_REQUESTED;
        requests.put(identity(request, release), request);
        if (requests.size() > MAX_REQUESTS) {
            requests.remove(requests.keySet().iterator().next());
        }
    }

    private static Identity identity(ReportedEvent event, boolean release) {
        return new Identity(
                event.connection(), new KeySet(event.keys()), release ? event.fencingToken() : event.owner());
    }

    /** Returns the request that an outcome belongs to, or null if it has no request or the request was not observed. */
    @Nullable
    ReportedEvent requestOf(ReportedEvent outcome) {
        boolean release =
                outcome.kind() == ObservedEvent.Kind.RELEASED || outcome.kind() == ObservedEvent.Kind.NOT_CURRENT;
        Identity identity = identity(outcome, release);
        return outcome.kind() == ObservedEvent.Kind.QUEUED ? requests.get(identity) : requests.remove(identity);
    }

    Exchange explain(ReportedEvent event, MatrixRow row, @Nullable ReportedEvent request) {
        KeySet keys = new KeySet(event.keys());
        Optional<SentRequest> asked = Optional.ofNullable(request).map(seen -> toSentRequest(seen, keys));
        Optional<StepEffect> answered = outcomeOf(event).map(outcome -> effect(event, row, outcome, keys));
        return new Exchange(
                row,
                formatter.keys(keys),
                asked.map(formatter::request).orElseGet(() -> withoutRequest(event)),
                state("before.", event),
                state("after.", event),
                answered.map(formatter::reply).orElse(texts.text("reply.none")),
                WireBytes.frames(asked, answered).stream()
                        .sorted(Comparator.comparing(frame -> frame.wire() != event.wire()))
                        .toList(),
                request != null && request.requestId() != 0);
    }

    private String withoutRequest(ReportedEvent event) {
        if (event.kind() == ObservedEvent.Kind.EXPIRED) {
            return formatter.noRequest();
        }
        return texts.text(event.row() == MatrixRow.DISCONNECT ? "request.closed" : "request.unseen");
    }

    private static SentRequest toSentRequest(ReportedEvent request, KeySet keys) {
        return request.kind() == ObservedEvent.Kind.RELEASE_REQUESTED
                ? new SentRequest.Release(request.address(), request.requestId(), keys, request.fencingToken())
                : new SentRequest.Acquire(
                        request.address(),
                        request.requestId(),
                        keys,
                        request.owner(),
                        request.waitSeconds(),
                        request.leaseSeconds());
    }

    private static StepEffect effect(ReportedEvent event, MatrixRow row, StepOutcome outcome, KeySet keys) {
        return new StepEffect(row, outcome, event.address(), null, keys, event.owner(), event.fencingToken());
    }

    private static Optional<StepOutcome> outcomeOf(ReportedEvent event) {
        return switch (event.kind()) {
            case QUEUED -> Optional.of(StepOutcome.QUEUED);
            case GRANTED -> Optional.of(StepOutcome.GRANTED);
            case TIMED_OUT -> Optional.of(StepOutcome.TIMED_OUT);
            case BUSY -> Optional.of(StepOutcome.BUSY);
            case RELEASED -> Optional.of(StepOutcome.RELEASED);
            case NOT_CURRENT -> Optional.of(StepOutcome.NOT_CURRENT);
            case EXPIRED -> Optional.of(StepOutcome.EXPIRED);
            case WAITER_DROPPED -> Optional.of(StepOutcome.DROPPED);
            case ACQUIRE_REQUESTED, RELEASE_REQUESTED, GRANT_RETURNED -> Optional.empty();
        };
    }

    private String state(String when, ReportedEvent event) {
        return texts.text(
                when + caseOf(event),
                Formats.unsigned(event.fencingToken()),
                Formats.unsigned(event.previousToken()),
                Formats.unsigned(event.owner()),
                Formats.unsigned(event.currentToken()),
                Formats.duration(Duration.ofSeconds(event.leaseSeconds())),
                String.valueOf(event.queuePosition()),
                String.valueOf(event.cause()));
    }

    private static String caseOf(ReportedEvent event) {
        String row = String.valueOf(event.row());
        boolean several = event.row() == MatrixRow.A4 || event.row() == MatrixRow.DISCONNECT;
        return several ? row + "." + event.kind() : row;
    }
}
