package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.views.actions.requests.AcquireForm;
import io.ticketing.app.console.views.actions.requests.ReleaseForm;
import io.ticketing.app.learn.lessons.ExampleNames;
import io.ticketing.app.learn.lessons.MessageChoice;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.lessons.TokenChoice;
import io.ticketing.app.learn.lessons.statements.Move;
import io.ticketing.app.learn.simulation.Route;
import io.ticketing.app.learn.simulation.Sending;
import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.Message;
import io.ticketing.app.learn.simulation.scene.SceneEvent.Fate;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * What the actors' requests ask for, as the teacher has typed it.
 *
 * @param token the token for a release or a write; if it is blank, each actor sends its latest one
 */
record RequestOptions(String key, String waitSeconds, String leaseSeconds, String token, Delivery delivery) {
    private static final Step.Note NO_NOTE = new Step.Note(1, "", "");

    /** What the network does to the request and to its reply. */
    enum Delivery {
        NORMAL,
        REQUEST_DELAYED,
        REQUEST_LOST,
        REPLY_DELAYED,
        REPLY_LOST;

        Route route() {
            return switch (this) {
                case NORMAL -> Route.DIRECT;
                case REQUEST_DELAYED -> new Route(Fate.DELAYED, Fate.DELIVERED);
                case REQUEST_LOST -> new Route(Fate.LOST, Fate.DELIVERED);
                case REPLY_DELAYED -> new Route(Fate.DELIVERED, Fate.DELAYED);
                case REPLY_LOST -> new Route(Fate.DELIVERED, Fate.LOST);
            };
        }
    }

    /** Returns options that leave a teacher time to talk, and that wire 0.4 can express. */
    static RequestOptions usual(String key) {
        return new RequestOptions(key, "240", "180", "", Delivery.NORMAL);
    }

    Optional<Key> parsedKey() {
        return form().keyProblem().isEmpty() ? Optional.of(Key.of(KeyText.ofField(key))) : Optional.empty();
    }

    boolean isWaitValid() {
        return form().parsedWaitSeconds().isPresent();
    }

    boolean isLeaseValid() {
        return form().parsedLeaseSeconds().isPresent();
    }

    boolean isTokenValid() {
        return token.isBlank() || typedToken().isPresent();
    }

    boolean isValid() {
        return form().isValid() && isTokenValid();
    }

    /** Returns what this kind of acquire asks for. The options must be valid. */
    Content.Acquire acquire(Move.Kind kind) {
        return new Content.Acquire(
                keys(),
                kind == Move.Kind.TRY ? 0 : form().parsedWaitSeconds().orElseThrow(),
                kind == Move.Kind.ACQUIRE_BRIEFLY
                        ? Move.BRIEF_LEASE_SECONDS
                        : form().parsedLeaseSeconds().orElseThrow());
    }

    /** Returns the move as a step of the simulation, in which the key's lease has this long to run. The options must be valid. */
    Step step(Move move, long leaseLeftNanos) {
        Sending sending = Sending.toLeader(delivery.route());
        return switch (move.kind()) {
            case ACQUIRE, TRY, ACQUIRE_BRIEFLY ->
                new Step.Acquire(
                        NO_NOTE,
                        move.actor(),
                        keys(),
                        OptionalLong.empty(),
                        acquire(move.kind()).waitSeconds(),
                        acquire(move.kind()).leaseSeconds(),
                        Optional.empty(),
                        List.of(),
                        sending);
            case RELEASE -> new Step.Release(NO_NOTE, move.actor(), keys(), tokenChoice(), List.of(), sending);
            case WRITE ->
                new Step.Write(
                        NO_NOTE,
                        move.actor(),
                        ExampleNames.of("ledger"),
                        tokenChoice(),
                        true,
                        true,
                        OptionalLong.empty(),
                        delivery.route());
            case DISCONNECT -> new Step.Disconnect(NO_NOTE, move.actor(), List.of());
            case LEASE_ENDS ->
                new Step.Pass(
                        NO_NOTE, TimeUnit.NANOSECONDS.toMillis(leaseLeftNanos), true, Optional.empty(), List.of());
            case TIMERS_FIRE -> pass(0);
        };
    }

    private AcquireForm form() {
        return new AcquireForm(key, waitSeconds, leaseSeconds, "");
    }

    private KeySet keys() {
        return KeySet.of(parsedKey().orElseThrow());
    }

    private OptionalLong typedToken() {
        return new ReleaseForm(key, token).fencingToken();
    }

    private TokenChoice tokenChoice() {
        return typedToken().isPresent() ? new TokenChoice.Literal(typedToken().getAsLong()) : new TokenChoice.Latest();
    }

    static Step pass(long seconds) {
        return new Step.Pass(NO_NOTE, 1_000 * seconds, false, Optional.empty(), List.of());
    }

    static Step deliver(Message delayed) {
        return new Step.Deliver(NO_NOTE, new MessageChoice.ById(delayed.id()), Fate.DELIVERED, List.of(), true);
    }

    static Step drop(Message delayed) {
        return new Step.Drop(NO_NOTE, new MessageChoice.ById(delayed.id()));
    }
}
