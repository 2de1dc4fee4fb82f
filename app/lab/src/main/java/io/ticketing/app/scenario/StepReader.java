package io.ticketing.app.scenario;

import io.ticketing.app.scene.ScenarioKey;
import io.ticketing.app.words.AppProblem;
import io.ticketing.app.world.StepOutcome;
import io.ticketing.file.NameSuggester;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Parses the steps of a scenario and expands its repeats. */
final class StepReader {
    private static final List<String> KINDS =
            List.of("acquire", "release", "pass", "await", "disconnect", "write", "check", "repeat");
    private static final int MAX_SECONDS = 65_535;
    private static final int MAX_DEPTH = 3;

    private final List<String> actors;
    private final ScenarioProblems problems;
    private final Set<String> tokenNames = new HashSet<>();
    private boolean tooMany;

    StepReader(List<String> actors, ScenarioProblems problems) {
        this.actors = actors;
        this.problems = problems;
    }

    List<Step> read(Node steps) {
        List<Step> read = new ArrayList<>();
        readInto(read, steps, 0);
        return List.copyOf(read);
    }

    private void readInto(List<Step> read, Node steps, int depth) {
        if (!(steps instanceof SequenceNode sequence) || sequence.getValue().isEmpty()) {
            problems.add(steps, AppProblem.of("scenario.steps.list"));
            return;
        }
        for (Node step : sequence.getValue()) {
            if (isTooMany(read.size() + 1, step)) {
                return;
            }
            readStep(read, step, depth);
        }
    }

    private boolean isTooMany(int stepsWithNext, Node next) {
        if (stepsWithNext > Scenario.MAX_STEPS && !tooMany) {
            tooMany = true;
            problems.add(next, AppProblem.of("scenario.many", Scenario.MAX_STEPS));
        }
        return tooMany;
    }

    private void readStep(List<Step> read, Node node, int depth) {
        YamlFields fields = YamlFields.of(node, problems);
        Optional<String> kind = fields.oneOf(KINDS);
        if (kind.isEmpty()) {
            problems.add(node, AppProblem.of("scenario.step", String.join(", ", KINDS)));
        } else if (kind.get().equals("repeat")) {
            repeat(read, fields, depth);
        } else {
            read.add(step(kind.get(), fields));
        }
    }

    private void repeat(List<Step> read, YamlFields fields, int depth) {
        fields.allowOnly(List.of("repeat", "steps"));
        long times = fields.number("repeat", 1, Scenario.MAX_STEPS, 1);
        Optional<Node> steps = fields.find("steps");
        if (steps.isEmpty()) {
            fields.problem("repeat", AppProblem.of("scenario.repeat"));
        } else if (depth >= MAX_DEPTH) {
            fields.problem("steps", AppProblem.of("scenario.deep", MAX_DEPTH));
        } else {
            int first = read.size();
            readInto(read, steps.get(), depth + 1);
            List<Step> round = List.copyOf(read.subList(first, read.size()));
            for (long i = 1; i < times && !isTooMany(read.size() + round.size(), steps.get()); i++) {
                read.addAll(round);
            }
        }
    }

    private Step step(String kind, YamlFields fields) {
        Step.Note note = new Step.Note(
                fields.line(),
                fields.text("ask", AppProblem.of("scenario.is.text")).orElse(""),
                fields.text("say", AppProblem.of("scenario.is.say")).orElse(""));
        return switch (kind) {
            case "acquire" -> acquire(note, fields);
            case "release" -> release(note, fields);
            case "pass" -> pass(note, fields);
            case "await" -> await(note, fields);
            case "disconnect" -> disconnect(note, fields);
            case "write" -> write(note, fields);
            case "check" -> check(note, fields);
            default -> throw new IllegalStateException("A kind of step has no reader: " + kind);
        };
    }

    private Step acquire(Step.Note note, YamlFields fields) {
        fields.allowOnly(List.of("acquire", "by", "owner", "wait", "lease", "as", "expect", "ask", "say"));
        Optional<String> as = fields.text("as", AppProblem.of("scenario.is.as"));
        as.ifPresent(tokenNames::add);
        return new Step.Acquire(
                note,
                actor(fields, "by"),
                keys(fields, "acquire"),
                fields.number("owner", 0, Long.MAX_VALUE),
                (int) fields.seconds("wait", 0, MAX_SECONDS, 0),
                (int) fields.seconds("lease", 1, MAX_SECONDS, 30),
                as,
                expected(fields));
    }

    private Step release(Step.Note note, YamlFields fields) {
        fields.allowOnly(List.of("release", "by", "token", "expect", "ask", "say"));
        return new Step.Release(note, actor(fields, "by"), keys(fields, "release"), token(fields), expected(fields));
    }

    private Step pass(Step.Note note, YamlFields fields) {
        fields.allowOnly(List.of("pass", "timers", "paused", "expect", "ask", "say"));
        boolean late = fields.word("timers", List.of("on-time", "late")).equals("late");
        Optional<String> paused = fields.has("paused") ? Optional.of(actor(fields, "paused")) : Optional.empty();
        return new Step.Pass(
                note, 1_000 * fields.seconds("pass", 1, Scenario.MAX_SECONDS, 1), late, paused, expected(fields));
    }

    private Step await(Step.Note note, YamlFields fields) {
        fields.allowOnly(List.of("await", "expect", "ask", "say"));
        return new Step.Await(note, actor(fields, "await"), expected(fields));
    }

    private Step disconnect(Step.Note note, YamlFields fields) {
        fields.allowOnly(List.of("disconnect", "expect", "ask", "say"));
        return new Step.Disconnect(note, actor(fields, "disconnect"), expected(fields));
    }

    private Step write(Step.Note note, YamlFields fields) {
        fields.allowOnly(List.of("write", "by", "token", "fencing", "expect", "ask", "say"));
        boolean accepted =
                fields.word("expect", List.of("accepted", "rejected")).equals("accepted");
        return new Step.Write(
                note,
                actor(fields, "by"),
                fields.required("write", AppProblem.of("scenario.is.resource")),
                token(fields),
                fields.word("fencing", List.of("on", "off")).equals("on"),
                accepted);
    }

    private Step check(Step.Note note, YamlFields fields) {
        fields.allowOnly(List.of("check", "holder", "waiters", "expired", "ask", "say"));
        Optional<String> holder = fields.text("holder", AppProblem.of("scenario.is.holder", ScenarioKey.NOBODY));
        holder.filter(name -> !name.equals(ScenarioKey.NOBODY)).ifPresent(name -> known(fields, "holder", name));
        Optional<List<String>> waiters = fields.has("waiters")
                ? Optional.of(fields.texts("waiters", AppProblem.of("scenario.is.actors")))
                : Optional.empty();
        waiters.ifPresent(names -> names.forEach(name -> known(fields, "waiters", name)));
        Optional<Boolean> expired = fields.has("expired")
                ? Optional.of(fields.word("expired", List.of("false", "true")).equals("true"))
                : Optional.empty();
        return new Step.Check(note, keys(fields, "check").first(), holder, waiters, expired);
    }

    private String actor(YamlFields fields, String name) {
        String actor = fields.required(name, AppProblem.of("scenario.is.actor"));
        if (!actor.isEmpty()) {
            known(fields, name, actor);
        }
        return actor;
    }

    private boolean known(YamlFields fields, String name, String actor) {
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

    private KeySet keys(YamlFields fields, String name) {
        KeySet none = KeySet.of(Key.of("-"));
        List<String> texts = fields.texts(name, AppProblem.of("scenario.is.keys"));
        for (String text : texts) {
            Key.problemOf(text).ifPresent(problem -> fields.problem(name, problem.problem()));
        }
        boolean wrong = texts.isEmpty()
                || texts.stream().anyMatch(text -> Key.problemOf(text).isPresent());
        if (wrong) {
            return none;
        }
        try {
            return KeySet.sorted(texts.stream().map(Key::of).toList());
        } catch (IllegalArgumentException bad) {
            fields.problem(name, Problem.from(bad));
            return none;
        }
    }

    private TokenChoice token(YamlFields fields) {
        Optional<String> text = fields.text("token", AppProblem.of("scenario.is.token"));
        if (text.isEmpty()) {
            return new TokenChoice.Latest();
        }
        OptionalLong number = unsigned(text.get());
        if (number.isPresent()) {
            return new TokenChoice.Literal(number.getAsLong());
        }
        if (!tokenNames.contains(text.get())) {
            fields.problem(
                    "token",
                    AppProblem.of(
                            "scenario.token",
                            text.get(),
                            (tokenNames.isEmpty()
                                    ? AppProblem.of("scenario.token.name", text.get())
                                    : NameSuggester.hint(text.get(), tokenNames))));
        }
        return new TokenChoice.Named(text.get());
    }

    private static OptionalLong unsigned(String text) {
        try {
            return OptionalLong.of(Long.parseUnsignedLong(text));
        } catch (NumberFormatException name) {
            return OptionalLong.empty();
        }
    }

    private List<Expectation> expected(YamlFields fields) {
        List<Expectation> expected = new ArrayList<>();
        for (String text : fields.texts("expect", AppProblem.of("scenario.is.expect"))) {
            expected(fields, text).ifPresent(expected::add);
        }
        return List.copyOf(expected);
    }

    private Optional<Expectation> expected(YamlFields fields, String text) {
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
        } else if (known(fields, "expect", words[2])) {
            Optional<Key> key = words.length == 4 ? Optional.of(keyOf(fields, words[3])) : Optional.empty();
            return Optional.of(new Expectation(ScenarioReader.rowOf(words[0]).get(), outcome.get(), words[2], key));
        }
        return Optional.empty();
    }

    private static Key keyOf(YamlFields fields, String text) {
        Key.problemOf(text).ifPresent(problem -> fields.problem("expect", problem.problem()));
        return Key.problemOf(text).isPresent() ? Key.of("-") : Key.of(text);
    }
}
