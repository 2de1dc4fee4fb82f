package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.learn.lessons.statements.Move;
import io.ticketing.app.learn.lessons.statements.MovePlanner;
import io.ticketing.app.learn.lessons.statements.Statement;
import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.NodeState;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.learn.simulation.scene.Transition;
import io.ticketing.app.learn.stage.Narrator;
import io.ticketing.app.learn.stage.Playhead;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Outage;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import io.ticketing.protocol.MatrixRow;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A demonstration on the connected server. The actors' requests pass the same safeguards as any other. The key and the rules
 * come only from what the server reports, so they also show what other clients do to that key.
 */
final class LiveDemonstration implements Demonstration {
    /** The prefix keeps the actors away from the keys of applications. */
    private static final String FIRST_KEY = "learn:printer";

    /** Each wait has a connection of its own. */
    private static final int MAX_WAITS = 8;

    /** A server dates its events in whole milliseconds, and its clock may be a little slower. */
    private static final long LEASE_MARGIN_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long DOUBLE_CLICK_NANOS = TimeUnit.MILLISECONDS.toNanos(700);

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final Texts texts = Texts.forPackageOf(LiveDemonstration.class);
    private final LiveServer server;
    private final LiveActors actors;
    private final MatrixViewModel rules = new MatrixViewModel();
    private final LiveStep step = new LiveStep();
    private RequestOptions options = RequestOptions.usual(FIRST_KEY);
    private Key key = Key.of(FIRST_KEY);
    private ConsoleState state = ConsoleState.EMPTY;

    /** A server first sends events from before the connection, which the audience has not seen happen. */
    private long sinceNanos;

    private long briefLeaseEndNanos;
    private long movedNanos;
    private boolean isShown;
    private boolean hasChanged;

    /** Whether the server has yet to report what the latest move has caused. */
    private boolean isOutcomeDue;

    LiveDemonstration(LiveServer server) {
        this.server = server;
        this.actors = new LiveActors(server.owners(), server.names());
        this.sinceNanos = server.shownNanos().getAsLong();
    }

    void accept(Frame frame) {
        hasChanged |= isLive() != frame.state().link().isLive();
        state = frame.state();
        hasChanged |= actors.follow(state.requests());
        if (frame.newServer()
                || frame.outages().stream().anyMatch(placed -> placed.outage().kind() == Outage.Kind.RESTART)) {
            actors.forget();
            sinceNanos = server.shownNanos().getAsLong();
            forgetStep();
        } else if (frame.missedEvents() > 0) {
            // The step may no longer be the latest one.
            forgetStep();
        }
        rules.accept(frame, outcome -> {
            if (outcome.event().keys().contains(key) && outcome.event().atNanos() - sinceNanos >= 0) {
                take(outcome);
            }
        });
    }

    private void forgetStep() {
        step.clear();
        hasChanged = true;
    }

    private void take(MatrixViewModel.Outcome outcome) {
        ReportedEvent event = outcome.event();
        step.take(outcome, actors.clientOf(event));
        if (event.kind() == ObservedEvent.Kind.GRANTED && event.leaseSeconds() == Move.BRIEF_LEASE_SECONDS) {
            briefLeaseEndNanos = event.atNanos() + event.leaseSeconds() * SECOND + LEASE_MARGIN_NANOS;
        }
        isOutcomeDue = false;
        hasChanged = true;
    }

    /** Asks for the key's queue only while the stage shows it. */
    void setShown(boolean shown) {
        if (shown != isShown) {
            isShown = shown;
            server.watchQueues().accept(shown ? Set.of(key) : Set.of());
        }
    }

    MatrixViewModel rules() {
        return rules;
    }

    boolean isConnected() {
        return state.target().isPresent();
    }

    boolean isLive() {
        return state.link().isLive();
    }

    /** Returns why the actors can send nothing, or an empty string. */
    String obstacle() {
        String reason = server.obstacle().get();
        return reason.isEmpty() && !isLive() ? texts.text("live.stale") : reason;
    }

    /** Returns why the actors can send nothing, or why their newest request got no answer, or an empty string. */
    String trouble() {
        return obstacle().isEmpty() ? actors.problem().map(Texts::localized).orElse("") : obstacle();
    }

    /** Tells the latest step in sentences. Before the first, it says where the requests go. */
    String story() {
        return step.events().isEmpty() && obstacle().isEmpty()
                ? texts.text("live.explain")
                : Narrator.step(List.of(new Transition(step.events(), scene())));
    }

    @Override
    public Playhead playhead() {
        SceneState scene = scene();
        return Playhead.after(scene, List.of(List.of(new Transition(step.messagesOfActors(), scene))));
    }

    private SceneState scene() {
        long nowNanos = server.shownNanos().getAsLong();
        return new SceneState(
                SceneState.NO_CLOCK,
                ACTORS.stream()
                        .map(actor -> actors.stateOf(actor, key, nowNanos))
                        .toList(),
                List.of(NodeState.SINGLE_SERVER),
                List.of(keyAt(nowNanos)),
                List.of(),
                List.of());
    }

    private ScenarioKey keyAt(long nowNanos) {
        ReportedKey reported = server.keys().apply(key).orElse(null);
        if (reported == null) {
            return ScenarioKey.unheld(key, List.of());
        }
        // The server names only the first waiters, and none until it has been asked for them.
        List<String> waiters = Stream.concat(
                        reported.queue().stream().map(actors::nameOf),
                        Collections.nCopies(
                                Math.max(
                                        0, reported.waiters() - reported.queue().size()),
                                "?")
                                .stream())
                .toList();
        ObservedHolder holder = reported.holder();
        if (holder == null) {
            return ScenarioKey.unheld(key, waiters);
        }
        boolean isExpired = reported.isExpiredAt(nowNanos);
        return new ScenarioKey(
                key,
                actors.nameOf(holder),
                holder.fencingToken(),
                TimeUnit.MILLISECONDS.toNanos(holder.leaseMillis()),
                // In whole seconds, so that the stage is drawn only once a second.
                isExpired ? 0 : SECOND * Math.ceilDiv(holder.leaseEndsNanos() - nowNanos, SECOND),
                isExpired,
                waiters);
    }

    @Override
    public List<MatrixRow> fired() {
        return step.rules();
    }

    @Override
    public List<Exchange> exchanges() {
        return step.exchanges(rules);
    }

    @Override
    public Optional<Exchange> lastOf(MatrixRow row) {
        return rules.lastOf(row);
    }

    @Override
    public RequestOptions options() {
        return options;
    }

    @Override
    public void setOptions(RequestOptions next) {
        options = next;
        next.parsedKey().filter(typed -> !typed.equals(key)).ifPresent(typed -> {
            key = typed;
            step.clear();
            server.watchQueues().accept(Set.of(key));
        });
    }

    @Override
    public Optional<List<Move>> plan(Statement statement) {
        return obstacle().isEmpty() ? planFrom(keyAt(server.shownNanos().getAsLong()), statement) : Optional.empty();
    }

    private Optional<List<Move>> planFrom(ScenarioKey present, Statement statement) {
        int limit = state.facts().welcome().getLimits().getWaitersPerKey();
        MovePlanner.Server abilities = new MovePlanner.Server(
                limit > 0 ? limit : Integer.MAX_VALUE, !state.nodes().isCluster());
        return MovePlanner.plan(statement, present, ACTORS, abilities);
    }

    /** Returns why there is no plan for a statement now, as a text that follows the console's language. */
    Supplier<String> whyNotShown(Statement statement) {
        String obstacle = obstacle();
        ScenarioKey shown = keyAt(server.shownNanos().getAsLong());
        if (options.parsedKey().isEmpty()) {
            return () -> texts.text("example.obstacle", texts.text("own.key.problem"));
        }
        if (!obstacle.isEmpty()) {
            return () -> texts.text("example.obstacle", obstacle);
        }
        return planFrom(ScenarioKey.unheld(key, List.of()), statement).isPresent()
                ? () -> texts.text("example.used", KeyText.escaped(shown.key()))
                : () -> texts.text("example.instead");
    }

    @Override
    public boolean allows(Move move) {
        return obstacle().isEmpty()
                && switch (move.kind()) {
                    case ACQUIRE, ACQUIRE_BRIEFLY ->
                        actors.requests().filter(RequestEntry::isWaiting).count() < MAX_WAITS;
                    case DISCONNECT -> actors.requestsOf(move.actor(), key).anyMatch(RequestEntry::isWaiting);
                    case WRITE -> false;
                    case TRY, RELEASE, LEASE_ENDS, TIMERS_FIRE -> true;
                };
    }

    @Override
    public void make(Move move, RequestOptions wanted) {
        String actor = move.actor();
        isOutcomeDue = shows(move);
        movedNanos = server.shownNanos().getAsLong();
        switch (move.kind()) {
            case ACQUIRE, TRY, ACQUIRE_BRIEFLY -> {
                Content.Acquire terms = wanted.acquire(move.kind());
                send(new Intent.ActorAcquire(
                        actor, key, terms.waitSeconds(), terms.leaseSeconds(), actors.ownerOf(actor)));
            }
            case RELEASE -> send(new Intent.ActorRelease(actor, key, actors.tokenOf(actor, key)));
            case DISCONNECT -> cancelWaits(actors.requestsOf(actor, key));
            case WRITE, LEASE_ENDS, TIMERS_FIRE -> {}
        }
    }

    private void cancelWaits(Stream<RequestEntry> requests) {
        requests.filter(RequestEntry::isWaiting).forEach(wait -> send(new Intent.CancelAcquire(wait.id())));
    }

    private void send(Intent intent) {
        server.intents().accept(intent);
    }

    boolean hasJustMoved() {
        return server.shownNanos().getAsLong() - movedNanos < DOUBLE_CLICK_NANOS;
    }

    boolean hasReportedLastMove() {
        return !isOutcomeDue;
    }

    @Override
    public boolean isReadyFor(Move next) {
        return !isOutcomeDue
                && (!next.equals(Move.LEASE_ENDS) || server.shownNanos().getAsLong() - briefLeaseEndNanos >= 0);
    }

    @Override
    public boolean shows(Move move) {
        return !move.actor().isEmpty();
    }

    /** The waits end first, so that no release hands the key to another actor. */
    @Override
    public void restart() {
        cancelWaits(actors.requests());
        actors.requests()
                .filter(RequestEntry::isHeld)
                .forEach(lock -> send(new Intent.ActorRelease(lock.origin().actor(), lock.key(), lock.fencingToken())));
        step.clear();
    }

    @Override
    public boolean elapse(long nanos) {
        boolean changed = hasChanged;
        hasChanged = false;
        return changed;
    }
}
