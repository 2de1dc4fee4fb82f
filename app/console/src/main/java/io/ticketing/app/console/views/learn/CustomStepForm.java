package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.views.actions.requests.AcquireForm;
import io.ticketing.app.console.views.actions.requests.ReleaseForm;
import io.ticketing.app.learn.lessons.ExampleNames;
import io.ticketing.app.learn.lessons.MessageChoice;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.lessons.TokenChoice;
import io.ticketing.app.learn.simulation.Route;
import io.ticketing.app.learn.simulation.Sending;
import io.ticketing.app.learn.simulation.scene.Message;
import io.ticketing.app.learn.simulation.scene.SceneEvent.Fate;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The immutable content of the form in which a learner types a request. Its methods validate and parse the text.
 *
 * @param token the token for a release or a write; if it is blank, the latest token of the chosen client is used
 */
record CustomStepForm(
        String actor,
        Request request,
        String key,
        String waitSeconds,
        String leaseSeconds,
        String token,
        Delivery delivery) {
    private static final Step.Note NO_NOTE = new Step.Note(1, "", "");

    enum Request {
        ACQUIRE,
        RELEASE,
        WRITE
    }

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

    boolean isKeyValid() {
        return Key.problemOf(KeyText.ofField(key)).isEmpty();
    }

    boolean isWaitValid() {
        return typed().parsedWaitSeconds().isPresent();
    }

    boolean isLeaseValid() {
        return typed().parsedLeaseSeconds().isPresent();
    }

    boolean isTokenValid() {
        return token.isBlank() || new ReleaseForm(key, token).fencingToken().isPresent();
    }

    private AcquireForm typed() {
        return new AcquireForm(key, waitSeconds, leaseSeconds, "");
    }

    /** Returns the step, or empty if a field is invalid. */
    Optional<Step> step() {
        return switch (request) {
            case ACQUIRE -> isKeyValid() && isWaitValid() && isLeaseValid() ? Optional.of(acquire()) : Optional.empty();
            case RELEASE -> isKeyValid() && isTokenValid() ? Optional.of(release()) : Optional.empty();
            case WRITE ->
                isTokenValid()
                        ? Optional.of(new Step.Write(
                                NO_NOTE,
                                actor,
                                ExampleNames.of("ledger"),
                                tokenChoice(),
                                true,
                                true,
                                OptionalLong.empty(),
                                delivery.route()))
                        : Optional.empty();
        };
    }

    private Step acquire() {
        return new Step.Acquire(
                NO_NOTE,
                actor,
                KeySet.of(Key.of(KeyText.ofField(key))),
                OptionalLong.empty(),
                typed().parsedWaitSeconds().orElseThrow(),
                typed().parsedLeaseSeconds().orElseThrow(),
                Optional.empty(),
                List.of(),
                Sending.toLeader(delivery.route()));
    }

    private TokenChoice tokenChoice() {
        OptionalLong typed = new ReleaseForm(key, token).fencingToken();
        return typed.isPresent() ? new TokenChoice.Literal(typed.getAsLong()) : new TokenChoice.Latest();
    }

    private Step release() {
        return new Step.Release(
                NO_NOTE,
                actor,
                KeySet.of(Key.of(KeyText.ofField(key))),
                tokenChoice(),
                List.of(),
                Sending.toLeader(delivery.route()));
    }

    /** Returns a step that advances the time. */
    static Step pass(long seconds) {
        return new Step.Pass(NO_NOTE, 1_000 * seconds, false, Optional.empty(), List.of());
    }

    static Step deliver(Message delayed) {
        return new Step.Deliver(NO_NOTE, new MessageChoice.ById(delayed.id()), Fate.DELIVERED, List.of(), true);
    }

    static Step drop(Message delayed) {
        return new Step.Drop(NO_NOTE, new MessageChoice.ById(delayed.id()));
    }

    /** Returns a step that closes the chosen client's connection. */
    Step disconnect() {
        return new Step.Disconnect(NO_NOTE, actor, List.of());
    }
}
