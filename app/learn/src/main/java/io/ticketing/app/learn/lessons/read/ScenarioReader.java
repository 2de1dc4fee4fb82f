package io.ticketing.app.learn.lessons.read;

import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.simulation.Cast;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.yaml.YamlFields;
import io.ticketing.app.operations.platform.yaml.YamlProblem;
import io.ticketing.app.operations.platform.yaml.YamlProblems;
import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.config.LockLimits;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.nodes.Node;

/** Parses a scenario's YAML file strictly, and reports each problem with its line. See {@code docs/scenarios.md}. */
public final class ScenarioReader {
    public static final int MAX_BYTES = 256 * 1_024;

    private static final List<String> NAMES = List.of(
            "title",
            "rows",
            "explain",
            "summary",
            "server",
            "nodes",
            "limits",
            "actors",
            "clocks",
            "resources",
            "steps");
    private static final List<String> LIMITS = List.of("waiters-per-key", "waiters", "keys");
    private static final Pattern ACTOR = Pattern.compile("[a-z][a-z0-9-]{0,15}");
    private static final int MAX_ACTORS = 16;

    private final String file;
    private final YamlProblems problems;

    private ScenarioReader(String file) {
        this.file = file;
        this.problems = new YamlProblems(file);
    }

    public static ReadOutcome read(Path path) {
        String file = path.toString().replace('\\', '/');
        try {
            return read(file, TextFile.read(path, MAX_BYTES));
        } catch (UnreadableText failure) {
            return unreadable(file, failure.problem());
        }
    }

    private static ReadOutcome unreadable(String file, Problem problem) {
        return new ReadOutcome.Unreadable(List.of(new YamlProblem(file, problem)));
    }

    /** Parses the text of a scenario. {@code file} is the name to use in messages. */
    public static ReadOutcome read(String file, String text) {
        ScenarioReader reader = new ScenarioReader(file);
        Optional<Scenario> scenario = YamlFields.compose(text, reader.problems, AppProblem.of("scenario.empty"))
                .flatMap(reader::scenarioUnlessPuzzle);
        List<YamlProblem> found = reader.problems.list();
        return scenario.isPresent() && found.isEmpty()
                ? new ReadOutcome.Valid(scenario.get())
                : new ReadOutcome.Unreadable(found);
    }

    private Optional<Scenario> scenarioUnlessPuzzle(Node root) {
        YamlFields fields = YamlFields.of(root, problems);
        if (fields.has("programs")) {
            fields.problem("programs", AppProblem.of("scenario.puzzle"));
            return Optional.empty();
        }
        return Optional.of(scenario(fields));
    }

    private Scenario scenario(YamlFields fields) {
        fields.allowOnly(NAMES);
        List<String> actors = actors(fields);
        Cast declared = new Cast(
                actors, CastReader.clocks(fields, actors, problems), List.of(), CastReader.resources(fields, problems));
        int nodes = Integer.parseInt(fields.word("nodes", List.of("1", "3")));
        List<Step> steps = steps(fields, new StepReader(new StepKinds(declared, nodes), problems));
        return new Scenario(
                file,
                fields.required("title", AppProblem.of("scenario.is.title")),
                rows(fields, steps),
                fields.text("explain", AppProblem.of("scenario.is.text")).orElse(""),
                fields.text("summary", AppProblem.of("scenario.is.text")).orElse(""),
                expiresAsCluster(fields, nodes),
                limits(fields),
                fields.has("limits"),
                nodes,
                CastReader.complete(declared, steps),
                steps);
    }

    private static boolean expiresAsCluster(YamlFields fields, int nodes) {
        boolean isCluster = fields.word("server", List.of("single", "cluster")).equals("cluster");
        if (nodes > 1 && fields.has("server") && !isCluster) {
            fields.problem("server", AppProblem.of("scenario.nodes.single", "server: single"));
        }
        return isCluster || nodes > 1;
    }

    private List<String> actors(YamlFields fields) {
        if (!fields.has("actors")) {
            fields.problem("actors", AppProblem.of("scenario.actors"));
        }
        List<String> actors = fields.texts("actors", AppProblem.of("scenario.is.names"));
        if (actors.size() > MAX_ACTORS || new HashSet<>(actors).size() < actors.size()) {
            fields.problem("actors", AppProblem.of("scenario.actors.many", MAX_ACTORS));
        }
        for (String actor : actors) {
            problemOfActor(actor).ifPresent(problem -> fields.problem("actors", problem));
        }
        return actors;
    }

    /** Returns why a client cannot have this name. */
    public static Optional<Problem> problemOfActor(String name) {
        return ACTOR.matcher(name).matches() && !name.equals(ScenarioKey.NOBODY)
                ? Optional.empty()
                : Optional.of(AppProblem.of("scenario.actor.name", name, ScenarioKey.NOBODY));
    }

    private List<Step> steps(YamlFields fields, StepReader reader) {
        Optional<Node> node = fields.find("steps");
        if (node.isEmpty()) {
            fields.problem("steps", AppProblem.of("scenario.steps"));
            return List.of();
        }
        return reader.read(node.get());
    }

    private Set<MatrixRow> rows(YamlFields fields, List<Step> steps) {
        Set<MatrixRow> rows = EnumSet.noneOf(MatrixRow.class);
        for (String word : fields.texts("rows", AppProblem.of("scenario.is.rows"))) {
            rowOf(word)
                    .ifPresentOrElse(
                            rows::add, () -> fields.problem("rows", AppProblem.of("scenario.row", word, allRows())));
        }
        Set<MatrixRow> expected = EnumSet.noneOf(MatrixRow.class);
        steps.forEach(step -> step.expected().forEach(one -> expected.add(one.row())));
        if (!expected.containsAll(rows)) {
            rows.removeAll(expected);
            fields.problem("rows", AppProblem.of("scenario.unexpected", rows));
        }
        return rows;
    }

    static Optional<MatrixRow> rowOf(String word) {
        return Arrays.stream(MatrixRow.values())
                .filter(row -> row.name().equals(word))
                .findFirst();
    }

    static String allRows() {
        return String.join(
                ", ", Arrays.stream(MatrixRow.values()).map(MatrixRow::name).toList());
    }

    private LockLimits limits(YamlFields fields) {
        LockLimits usual = LockLimits.DEFAULT;
        return fields.find("limits").map(node -> limits(node, usual)).orElse(usual);
    }

    private LockLimits limits(Node node, LockLimits usual) {
        YamlFields limits = YamlFields.of(node, problems);
        limits.allowOnly(LIMITS);
        return new LockLimits(
                (int) limits.number("waiters-per-key", 1, usual.waitersPerKey(), usual.waitersPerKey()),
                (int) limits.number("waiters", 1, usual.waiters(), usual.waiters()),
                (int) limits.number("keys", 1, usual.keys(), usual.keys()),
                usual.connections(),
                usual.pipelinedPerConnection());
    }
}
