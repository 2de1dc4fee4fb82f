package io.ticketing.app.learn.lessons.run;

import io.ticketing.app.learn.lessons.Expectation;
import io.ticketing.app.learn.lessons.Heard;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.simulation.StepEffect;
import io.ticketing.app.learn.simulation.Verdict;
import io.ticketing.app.learn.simulation.scene.ClientState;
import io.ticketing.app.learn.simulation.scene.ResourceState;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.yaml.YamlFields;
import io.ticketing.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Compares what a scenario step actually caused, such as grants and timeouts, with what the scenario file expects. */
final class ExpectationCheck {
    private ExpectationCheck() {}

    /** Returns a description of the mismatch, unless the step caused exactly what was expected, in the same order. */
    static Optional<Problem> ordered(List<Expectation> expected, List<StepEffect> got) {
        boolean same = expected.size() == got.size();
        for (int i = 0; same && i < got.size(); i++) {
            same = expected.get(i).matches(got.get(i));
        }
        return same ? Optional.empty() : Optional.of(problem(list(expected), list(got)));
    }

    /**
     * Returns a description of the mismatch, unless the replies are the expected ones. Their order is ignored, and so
     * is the rule of the specification (such as A1) that produced each.
     */
    static Optional<Problem> replies(List<Expectation> expected, List<StepEffect> got) {
        List<Expectation> open = new ArrayList<>(repliesOf(expected));
        List<StepEffect> replies =
                got.stream().filter(one -> one.outcome().isReply()).toList();
        boolean same = open.size() == replies.size() && replies.stream().allMatch(reply -> takeOne(open, reply));
        return same ? Optional.empty() : Optional.of(problem(list(repliesOf(expected)), list(replies)));
    }

    private static boolean takeOne(List<Expectation> open, StepEffect reply) {
        Optional<Expectation> fitting =
                open.stream().filter(one -> one.matchesIgnoringRow(reply)).findFirst();
        fitting.ifPresent(open::remove);
        return fitting.isPresent();
    }

    /** Returns the expectations that are replies to a client. */
    static List<Expectation> repliesOf(List<Expectation> expected) {
        return expected.stream().filter(one -> one.outcome().isReply()).toList();
    }

    /** Returns a description of the mismatch, unless a resource has accepted or rejected the step's access as expected. */
    static Optional<Problem> access(Step step, Optional<Verdict> verdict) {
        String expected = YamlFields.wordOf(Verdict.of(step.accepted()));
        if (verdict.isPresent()) {
            return difference(expected, YamlFields.wordOf(verdict.get()));
        }
        return step.accepted() ? Optional.empty() : Optional.of(problem(expected, list(List.of())));
    }

    /** Returns a description of the mismatch, unless the scene is as the step asserts. */
    static Optional<Problem> check(Step.Assertion step, SceneState scene) {
        return switch (step) {
            case Step.Check check ->
                checkKey(check, first(scene.keys(), key -> key.key().equals(check.key())));
            case Step.CheckValue check -> {
                ResourceState resource = first(
                                scene.resources(), one -> one.name().equals(check.resource()))
                        .orElseThrow();
                yield difference(
                        Long.toString(check.value()),
                        Long.toString(resource.value().orElseThrow()));
            }
            case Step.CheckClient check -> {
                ClientState client = first(scene.clients(), one -> one.name().equals(check.actor()))
                        .orElseThrow();
                yield difference(YamlFields.wordOf(check.heard()), YamlFields.wordOf(Heard.by(client)));
            }
            case Step.CheckNode check ->
                difference(
                        YamlFields.wordOf(check.role()),
                        YamlFields.wordOf(scene.nodes().get(check.slot()).role()));
        };
    }

    private static <T> Optional<T> first(List<T> all, Predicate<T> which) {
        return all.stream().filter(which).findFirst();
    }

    private static Optional<Problem> difference(String expected, String got) {
        return expected.equals(got) ? Optional.empty() : Optional.of(problem(expected, got));
    }

    private static Optional<Problem> checkKey(Step.Check step, Optional<ScenarioKey> picture) {
        String holder = picture.map(ScenarioKey::holder).orElse(ScenarioKey.NOBODY);
        List<String> waiters = picture.map(ScenarioKey::waiters).orElse(List.of());
        boolean expired = picture.map(ScenarioKey::expired).orElse(false);
        boolean same = step.holder().map(holder::equals).orElse(true)
                && step.waiters().map(waiters::equals).orElse(true)
                && step.expired().map(wanted -> wanted == expired).orElse(true);
        return same
                ? Optional.empty()
                : Optional.of(problem(
                        state(
                                step.holder().orElse(holder),
                                step.waiters().orElse(waiters),
                                step.expired().orElse(expired)),
                        state(holder, waiters, expired)));
    }

    private static Problem state(String holder, List<String> waiters, boolean expired) {
        return expired
                ? AppProblem.of("scenario.state.expired", holder, waiters)
                : AppProblem.of("scenario.state", holder, waiters);
    }

    private static Problem problem(Object expected, Object got) {
        return AppProblem.of("scenario.other", expected, got);
    }

    private static Object list(List<?> things) {
        return things.isEmpty()
                ? AppProblem.of("scenario.nothing")
                : things.stream().map(Object::toString).collect(Collectors.joining(", "));
    }
}
