package io.ticketing.app.ui.matrix;

import io.ticketing.app.scenario.KeyPicture;
import io.ticketing.app.scenario.SentRequest;
import io.ticketing.app.scenario.Step;
import io.ticketing.app.scenario.StepEffect;
import io.ticketing.app.scenario.StepOutcome;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.KeyText;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import java.util.stream.Collectors;

/** Requests, states, replies and steps in words. */
final class MatrixWords {
    private final Texts texts = Texts.beside(MatrixWords.class);

    String keys(KeySet keys) {
        return keys.keys().stream().map(KeyText::escaped).collect(Collectors.joining(" + "));
    }

    String rowTitle(MatrixRow row) {
        return texts.text("row." + row + ".state");
    }

    String request(SentRequest asked) {
        return switch (asked) {
            case SentRequest.Acquire acquire ->
                texts.text(
                        "request.acquire",
                        keys(acquire.keys()),
                        Formats.unsigned(acquire.owner()),
                        String.valueOf(acquire.waitSeconds()),
                        String.valueOf(acquire.leaseSeconds()));
            case SentRequest.Release release ->
                texts.text("request.release", keys(release.keys()), Formats.unsigned(release.fencingToken()));
        };
    }

    /** Of what nobody asked for: the end of a lease. */
    String noRequest() {
        return texts.text("request.none");
    }

    String reply(StepEffect effect) {
        return texts.text(
                "reply." + effect.outcome(), Formats.unsigned(effect.fencingToken()), Formats.unsigned(effect.owner()));
    }

    /** What the keys look like, one line each. */
    String state(List<KeyPicture> pictures) {
        return pictures.isEmpty()
                ? texts.text("state.none")
                : pictures.stream().map(this::state).collect(Collectors.joining("\n"));
    }

    private String state(KeyPicture key) {
        String name = KeyText.escaped(key.key());
        String waiters = key.waiters().isEmpty()
                ? texts.text("state.nowaiters")
                : texts.text("state.waiters", String.join(", ", key.waiters()));
        if (key.fencingToken() == 0) {
            return texts.text("state.reserved", name, waiters);
        }
        String token = Formats.unsigned(key.fencingToken());
        return key.expired()
                ? texts.text("state.expired", name, key.holder(), token, waiters)
                : texts.text("state.held", name, key.holder(), token, Formats.seconds(key.leaseLeftNanos()), waiters);
    }

    /** What a step does, without what comes of it. */
    String step(Step step) {
        return switch (step) {
            case Step.Acquire acquire ->
                texts.text(
                        acquire.waitSeconds() == 0 ? "step.acquire" : "step.acquire.wait",
                        acquire.actor(),
                        keys(acquire.keys()),
                        String.valueOf(acquire.leaseSeconds()),
                        String.valueOf(acquire.waitSeconds()));
            case Step.Release release -> texts.text("step.release", release.actor(), keys(release.keys()));
            case Step.Pass pass ->
                texts.text(pass.lateTimers() ? "step.pass.late" : "step.pass", Long.toString(pass.millis() / 1_000));
            case Step.Await await -> texts.text("step.await", await.actor());
            case Step.Disconnect disconnect -> texts.text("step.disconnect", disconnect.actor());
            case Step.Write write -> texts.text("step.write", write.actor(), write.resource());
            case Step.Check check -> texts.text("step.check", KeyText.escaped(check.key()));
        };
    }

    /** What came of a step, in one line. */
    String outcome(StepEffect effect) {
        String row = effect.row() == null ? "" : effect.row().name();
        return texts.text("outcome." + effect.outcome(), row, effect.actor(), token(effect));
    }

    private static String token(StepEffect effect) {
        return effect.outcome() == StepOutcome.GRANTED || effect.outcome() == StepOutcome.EXPIRED
                ? Formats.unsigned(effect.fencingToken())
                : "";
    }
}
