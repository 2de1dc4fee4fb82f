package io.ticketing.app.console.views.learn;

import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.lessons.run.StepReport;
import io.ticketing.app.learn.simulation.SentRequest;
import io.ticketing.app.learn.simulation.StepEffect;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.learn.stage.Narrator;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.KeyText;
import io.ticketing.protocol.MatrixRow;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the requests, states, replies and steps that the Learn view shows. */
final class MatrixFormatter {
    private final Texts texts = Texts.forPackageOf(MatrixFormatter.class);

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
                        Formats.duration(Duration.ofSeconds(acquire.waitSeconds())),
                        Formats.duration(Duration.ofSeconds(acquire.leaseSeconds())));
            case SentRequest.Release release ->
                texts.text("request.release", keys(release.keys()), Formats.unsigned(release.fencingToken()));
        };
    }

    /** Returns the text to show instead of a request when no request caused the change, as when a lease ends. */
    String noRequest() {
        return texts.text("request.none");
    }

    String reply(StepEffect effect) {
        return texts.text(
                "reply." + effect.outcome(), Formats.unsigned(effect.fencingToken()), Formats.unsigned(effect.owner()));
    }

    /** Formats the state of each key on its own line. */
    String state(List<ScenarioKey> pictures) {
        return pictures.isEmpty()
                ? texts.text("state.none")
                : pictures.stream().map(this::state).collect(Collectors.joining("\n"));
    }

    private String state(ScenarioKey key) {
        String name = KeyText.escaped(key.key());
        String waiters = key.waiters().isEmpty()
                ? texts.text("state.nowaiters")
                : texts.text("state.waiters", String.join(", ", key.waiters()));
        if (!key.hasHolder()) {
            return texts.text("state.reserved", name, waiters);
        }
        String token = Formats.unsigned(key.fencingToken());
        return key.expired()
                ? texts.text("state.expired", name, key.holder(), token, waiters)
                : texts.text("state.held", name, key.holder(), token, Formats.duration(key.leaseLeftNanos()), waiters);
    }

    /** Describes what a step does, without its result. */
    String step(Step step) {
        return switch (step) {
            case Step.Acquire acquire ->
                texts.text(
                        acquire.waitSeconds() == 0 ? "step.acquire" : "step.acquire.wait",
                        acquire.actor(),
                        keys(acquire.keys()),
                        Formats.duration(Duration.ofSeconds(acquire.leaseSeconds())),
                        Formats.duration(Duration.ofSeconds(acquire.waitSeconds())));
            case Step.Release release -> texts.text("step.release", release.actor(), keys(release.keys()));
            case Step.Pass pass ->
                texts.text(
                        pass.lateTimers() ? "step.pass.late" : "step.pass",
                        Formats.duration(Duration.ofMillis(pass.millis())));
            case Step.Await await -> texts.text("step.await", await.actor());
            case Step.Disconnect disconnect -> texts.text("step.disconnect", disconnect.actor());
            case Step.Write write -> texts.text("step.write", write.actor(), write.resource());
            case Step.Read read -> texts.text("step.read", read.actor(), read.resource());
            case Step.Deliver _ -> texts.text("step.deliver");
            case Step.Drop _ -> texts.text("step.drop");
            case Step.Pause pause -> texts.text("step.pause", pause.actor());
            case Step.Resume resume -> texts.text("step.resume", resume.actor());
            case Step.ChangeNode change -> texts.text("step.node." + change.action(), String.valueOf(change.slot()));
            case Step.CheckValue check -> texts.text("step.check", check.resource());
            case Step.CheckClient check -> texts.text("step.check", check.actor());
            case Step.CheckNode check -> texts.text("step.check.node", String.valueOf(check.slot()));
            case Step.Check check -> texts.text("step.check", KeyText.escaped(check.key()));
        };
    }

    /** Returns the question to ask before a step. If the scenario has none, the question describes the step. */
    String question(Step step) {
        return step.note().ask().isEmpty()
                ? texts.text("question", step(step))
                : ScenarioTexts.translate(step.note().ask());
    }

    /** Returns the question to repeat above its answer, when the step has run. */
    String answeredQuestion(Step step) {
        return step.note().ask().isEmpty() ? texts.text("question.answered", step(step)) : question(step);
    }

    /**
     * Returns the explanation to show after a step. If the scenario has none, or the step had an unexpected result, it
     * describes the actual result.
     */
    String answer(StepReport report) {
        String say = report.step().note().say();
        if (!say.isEmpty() && report.mismatch().isEmpty()) {
            return ScenarioTexts.translate(say);
        }
        String told = Narrator.step(report.transitions());
        String result = told.isEmpty() ? texts.text("step.done", step(report.step())) : told;
        return report.mismatch()
                .map(problem -> result + " " + Texts.localized(problem))
                .orElse(result);
    }

    String summary(Scenario scenario) {
        return scenario.summary().isEmpty()
                ? texts.text("scenario.over")
                : texts.text("summary", ScenarioTexts.translate(scenario.summary()));
    }
}
