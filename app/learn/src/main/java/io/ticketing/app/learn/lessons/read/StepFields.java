package io.ticketing.app.learn.lessons.read;

import io.ticketing.app.learn.lessons.Expectation;
import io.ticketing.app.learn.lessons.MessageChoice;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.simulation.Route;
import io.ticketing.app.learn.simulation.StepOutcome;
import io.ticketing.app.learn.simulation.Verdict;
import io.ticketing.app.learn.simulation.scene.SceneEvent.Fate;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.yaml.YamlFields;
import io.ticketing.file.NameSuggester;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses the fields that several kinds of step have. */
record StepFields(YamlFields fields, List<String> actors) {
    Step.Note note() {
        return new Step.Note(
                fields.line(),
                fields.text("ask", AppProblem.of("scenario.is.text")).orElse(""),
                fields.text("say", AppProblem.of("scenario.is.say")).orElse(""));
    }

    void require(String name) {
        if (!fields.has(name)) {
            fields.problem(name, AppProblem.of("scenario.needs", name));
        }
    }

    Route route() {
        Route route = new Route(fate("request"), fate("reply"));
        for (String name : List.of("reply", "expect")) {
            if (route.request() != Fate.DELIVERED && fields.has(name)) {
                fields.problem(name, AppProblem.of("scenario.undelivered", name));
            }
        }
        return route;
    }

    Fate fate(String name) {
        return fields.constant(name, List.of(Fate.DELIVERED, Fate.DELAYED, Fate.LOST));
    }

    MessageChoice message(String name) {
        return new MessageChoice.OfActor(actor(name), (int) fields.number("message", 1, Scenario.MAX_STEPS, 1));
    }

    /** Returns whether the step expects a resource's verdict, which is one word, and not outcomes of the lock service. */
    boolean expectsVerdict() {
        List<String> texts = fields.texts("expect", AppProblem.of("scenario.is.expect"));
        return texts.size() == 1 && !texts.getFirst().contains(" ");
    }

    boolean accepted() {
        return fields.constant("expect", List.of(Verdict.values())) == Verdict.ACCEPTED;
    }

    String actor(String name) {
        String actor = fields.required(name, AppProblem.of("scenario.is.actor"));
        if (!actor.isEmpty()) {
            known(name, actor);
        }
        return actor;
    }

    boolean known(String name, String actor) {
        boolean known = actors.contains(actor);
        if (!known) {
            fields.problem(
                    name,
                    AppProblem.of(
                            "scenario.actor",
                            actor,
                            NameSuggester.hint(actor, actors.isEmpty() ? List.of("none") : actors)));
        }
        return known;
    }

    KeySet keys(String name) {
        return fields.keys(name);
    }

    List<Expectation> expected() {
        List<Expectation> expected = new ArrayList<>();
        for (String text : fields.texts("expect", AppProblem.of("scenario.is.expect"))) {
            expected(text).ifPresent(expected::add);
        }
        return List.copyOf(expected);
    }

    private Optional<Expectation> expected(String text) {
        String[] words = text.split(" +", -1);
        if (words.length < 3 || words.length > 4) {
            fields.problem("expect", AppProblem.of("scenario.expectation", text));
            return Optional.empty();
        }
        Optional<StepOutcome> outcome = StepOutcome.of(words[1]);
        if (ScenarioReader.rowOf(words[0]).isEmpty()) {
            fields.problem("expect", AppProblem.of("scenario.row", words[0], ScenarioReader.allRows()));
        } else if (outcome.isEmpty()) {
            fields.problem(
                    "expect",
                    AppProblem.of("scenario.outcome", words[1], NameSuggester.hint(words[1], StepOutcome.words())));
        } else if (known("expect", words[2])) {
            Optional<Key> key = words.length == 4 ? Optional.of(keyOf(words[3])) : Optional.empty();
            return Optional.of(new Expectation(ScenarioReader.rowOf(words[0]).get(), outcome.get(), words[2], key));
        }
        return Optional.empty();
    }

    private Key keyOf(String text) {
        Key.problemOf(text).ifPresent(problem -> fields.problem("expect", problem.problem()));
        return Key.problemOf(text).isPresent() ? Key.of("-") : Key.of(text);
    }
}
