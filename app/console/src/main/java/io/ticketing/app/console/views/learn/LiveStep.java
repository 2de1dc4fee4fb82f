package io.ticketing.app.console.views.learn;

import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.Message;
import io.ticketing.app.learn.simulation.scene.Party;
import io.ticketing.app.learn.simulation.scene.SceneEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The latest thing that the connected server has reported of the stage's key: an outcome, and those that it caused. */
final class LiveStep {
    private static final Party SERVER = new Party.Node(0);

    /** A set of keys can be handed to several waiters at once. */
    private static final int MAX_OUTCOMES = 8;

    private final List<Part> parts = new ArrayList<>();
    private final List<SceneEvent> events = new ArrayList<>();

    private record Part(MatrixViewModel.Outcome outcome, String client) {}

    void clear() {
        parts.clear();
        events.clear();
    }

    List<MatrixRow> rules() {
        return parts.stream().map(part -> part.outcome().row()).distinct().toList();
    }

    List<Exchange> exchanges(MatrixViewModel rules) {
        return parts.stream()
                .map(part -> rules.explain(part.outcome()).by(part.client()))
                .toList();
    }

    /** Returns what has happened, also to clients that are no actors. */
    List<SceneEvent> events() {
        return List.copyOf(events);
    }

    /** Returns the messages that the stage has a place for. */
    List<SceneEvent> messagesOfActors() {
        return events.stream()
                .filter(event -> event instanceof SceneEvent.Travel travel
                        && (isActor(travel.message().from())
                                || isActor(travel.message().to())))
                .toList();
    }

    private static boolean isActor(Party party) {
        return party instanceof Party.Client(String name) && Demonstration.ACTORS.contains(name);
    }

    /** Adds an outcome of this client to the step that caused it, or else begins a new step. */
    void take(MatrixViewModel.Outcome reported, String client) {
        ReportedEvent outcome = reported.event();
        if (!follows(outcome) || parts.size() >= MAX_OUTCOMES) {
            clear();
        }
        parts.add(new Part(reported, client));
        Party party = new Party.Client(client);
        KeySet keys = new KeySet(outcome.keys());
        requestOf(outcome, keys).ifPresent(request -> send(party, SERVER, request));
        switch (outcome.kind()) {
            case GRANTED -> send(SERVER, party, new Content.Granted(keys, outcome.fencingToken()));
            case TIMED_OUT ->
                send(
                        SERVER,
                        party,
                        outcome.row() == MatrixRow.A3 ? Content.Plain.TIMED_OUT_AT_ONCE : Content.Plain.TIMED_OUT);
            case BUSY -> send(SERVER, party, Content.Plain.BUSY);
            case RELEASED -> send(SERVER, party, Content.Plain.RELEASED);
            case NOT_CURRENT -> send(SERVER, party, Content.Plain.NOT_CURRENT);
            case QUEUED -> events.add(new SceneEvent.Mark(party, SceneEvent.Kind.QUEUED));
            case EXPIRED -> events.add(new SceneEvent.Mark(party, SceneEvent.Kind.LEASE_ENDED));
            case WAITER_DROPPED, GRANT_RETURNED -> events.add(new SceneEvent.Mark(party, SceneEvent.Kind.DISCONNECTED));
            case ACQUIRE_REQUESTED, RELEASE_REQUESTED -> {}
        }
    }

    private boolean follows(ReportedEvent outcome) {
        MatrixRow cause = outcome.row() == MatrixRow.A2 ? MatrixRow.EXPIRY : outcome.cause();
        return !parts.isEmpty() && parts.getLast().outcome().row() == cause;
    }

    /** Returns the request that was answered at once or queued. The end of a wait has no request of its own. */
    private static Optional<Content> requestOf(ReportedEvent outcome, KeySet keys) {
        Content acquire = new Content.Acquire(keys, outcome.waitSeconds(), outcome.leaseSeconds());
        return switch (outcome.kind()) {
            case QUEUED, BUSY -> Optional.of(acquire);
            case GRANTED, TIMED_OUT -> outcome.row() == MatrixRow.A4 ? Optional.empty() : Optional.of(acquire);
            case RELEASED, NOT_CURRENT -> Optional.of(new Content.Release(keys, outcome.fencingToken()));
            case EXPIRED, WAITER_DROPPED, GRANT_RETURNED, ACQUIRE_REQUESTED, RELEASE_REQUESTED -> Optional.empty();
        };
    }

    private void send(Party from, Party to, Content content) {
        events.add(
                new SceneEvent.Travel(new Message(events.size(), from, to, content), false, SceneEvent.Fate.DELIVERED));
    }
}
