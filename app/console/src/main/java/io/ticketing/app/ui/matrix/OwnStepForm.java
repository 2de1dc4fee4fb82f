package io.ticketing.app.ui.matrix;

import io.ticketing.app.scenario.Step;
import io.ticketing.app.scenario.TokenChoice;
import io.ticketing.app.ui.requests.AcquireForm;
import io.ticketing.app.ui.requests.ReleaseForm;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What was typed to have somebody ask, and what it means. Immutable.
 *
 * @param token of a release; blank for the one that the actor got last
 */
record OwnStepForm(String actor, Request request, String key, String waitSeconds, String leaseSeconds, String token) {
    private static final Step.Note NO_NOTE = new Step.Note(1, "");

    /** What is asked for. */
    enum Request {
        ACQUIRE,
        RELEASE
    }

    boolean isKeyRight() {
        return Key.problemOf(KeyText.ofField(key)).isEmpty();
    }

    boolean isWaitRight() {
        return typed().waiting().isPresent();
    }

    boolean isLeaseRight() {
        return typed().leasing().isPresent();
    }

    boolean isTokenRight() {
        return token.isBlank() || new ReleaseForm(key, token).fencingToken().isPresent();
    }

    private AcquireForm typed() {
        return new AcquireForm(key, waitSeconds, leaseSeconds, "");
    }

    /** The step, or empty while something is wrong. */
    Optional<Step> step() {
        return switch (request) {
            case ACQUIRE -> isKeyRight() && isWaitRight() && isLeaseRight() ? Optional.of(acquire()) : Optional.empty();
            case RELEASE -> isKeyRight() && isTokenRight() ? Optional.of(release()) : Optional.empty();
        };
    }

    private Step acquire() {
        return new Step.Acquire(
                NO_NOTE,
                actor,
                KeySet.of(Key.of(KeyText.ofField(key))),
                OptionalLong.empty(),
                typed().waiting().orElseThrow(),
                typed().leasing().orElseThrow(),
                Optional.empty(),
                List.of());
    }

    private Step release() {
        OptionalLong typed = new ReleaseForm(key, token).fencingToken();
        TokenChoice choice = typed.isPresent() ? new TokenChoice.Number(typed.getAsLong()) : new TokenChoice.Latest();
        return new Step.Release(NO_NOTE, actor, KeySet.of(Key.of(KeyText.ofField(key))), choice, List.of());
    }

    /** Time goes by. */
    static Step pass(long seconds) {
        return new Step.Pass(NO_NOTE, 1_000 * seconds, false, List.of());
    }

    /** The actor's connection closes. */
    Step disconnect() {
        return new Step.Disconnect(NO_NOTE, actor, List.of());
    }
}
