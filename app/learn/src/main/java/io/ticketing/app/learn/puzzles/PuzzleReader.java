package io.ticketing.app.learn.puzzles;

import io.ticketing.app.learn.lessons.read.CastReader;
import io.ticketing.app.learn.lessons.read.ScenarioReader;
import io.ticketing.app.learn.simulation.ResourceSpec;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.yaml.YamlFields;
import io.ticketing.app.operations.platform.yaml.YamlProblem;
import io.ticketing.app.operations.platform.yaml.YamlProblems;
import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.problem.Problem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;

/** Parses a puzzle's YAML file strictly, and reports each problem with its line. */
public final class PuzzleReader {
    private static final List<String> NAMES =
            List.of("title", "explain", "hint", "summary", "goal", "winnable", "faults", "resources", "programs");
    private static final List<String> FAULTS = List.of("pause", "delay", "drop");

    private final YamlFields fields;
    private final YamlProblems problems;

    /** The result of reading a puzzle file. */
    public sealed interface Result {}

    public record Valid(Puzzle puzzle) implements Result {}

    public record Unreadable(List<YamlProblem> problems) implements Result {}

    private PuzzleReader(Node root, YamlProblems problems) {
        this.fields = YamlFields.of(root, problems);
        this.problems = problems;
    }

    public static Result read(Path path) {
        String file = path.toString().replace('\\', '/');
        try {
            return read(file, TextFile.read(path, ScenarioReader.MAX_BYTES));
        } catch (UnreadableText failure) {
            return new Unreadable(List.of(new YamlProblem(file, failure.problem())));
        }
    }

    /** Parses the text of a puzzle. {@code file} is the name to use in messages. */
    public static Result read(String file, String text) {
        YamlProblems problems = new YamlProblems(file);
        Optional<Puzzle> puzzle = YamlFields.compose(text, problems, AppProblem.of("puzzle.programs"))
                .flatMap(root -> new PuzzleReader(root, problems).puzzle(file));
        return puzzle.isPresent() && problems.list().isEmpty()
                ? new Valid(puzzle.get())
                : new Unreadable(problems.list());
    }

    private Optional<Puzzle> puzzle(String file) {
        if (fields.has("steps") && !fields.has("programs")) {
            fields.problem("steps", AppProblem.of("puzzle.scenario"));
            return Optional.empty();
        }
        fields.allowOnly(NAMES);
        List<ResourceSpec> resources = resources();
        return Optional.of(new Puzzle(
                file,
                fields.required("title", AppProblem.of("scenario.is.title")),
                text("explain"),
                text("hint"),
                text("summary"),
                goal(resources),
                fields.word("winnable", List.of("yes", "no")).equals("yes"),
                faults(),
                resources,
                programs(resources)));
    }

    private String text(String name) {
        return fields.text(name, AppProblem.of("scenario.is.text")).orElse("");
    }

    private List<ResourceSpec> resources() {
        List<ResourceSpec> resources = CastReader.resources(fields, problems);
        resources.stream()
                .filter(resource -> resource.value().isEmpty())
                .forEach(resource -> fields.problem("resources", AppProblem.of("puzzle.value", resource.name())));
        return resources;
    }

    private Puzzle.Goal goal(List<ResourceSpec> resources) {
        if (fields.word("goal", List.of("lost-update", "deadlock")).equals("deadlock")) {
            return Puzzle.Goal.DEADLOCK;
        }
        if (resources.isEmpty()) {
            fields.problem("goal", AppProblem.of("puzzle.goal"));
        }
        return Puzzle.Goal.LOST_UPDATE;
    }

    private Set<Puzzle.Fault> faults() {
        Problem what = AppProblem.of("puzzle.is.faults", String.join(", ", FAULTS));
        Set<Puzzle.Fault> faults = EnumSet.noneOf(Puzzle.Fault.class);
        for (String word : fields.has("faults") ? fields.texts("faults", what) : FAULTS) {
            if (FAULTS.contains(word.toLowerCase(Locale.ROOT))) {
                faults.add(Puzzle.Fault.valueOf(word.toUpperCase(Locale.ROOT)));
            } else {
                fields.problem("faults", AppProblem.of("scenario.isnot", "faults", what, word));
            }
        }
        return Collections.unmodifiableSet(faults);
    }

    private List<Program> programs(List<ResourceSpec> resources) {
        if (!(fields.find("programs").orElse(null) instanceof MappingNode mapping)
                || mapping.getValue().size() != 2) {
            fields.problem("programs", AppProblem.of("puzzle.programs"));
            return List.of();
        }
        YamlFields named = YamlFields.of(mapping, problems);
        List<Program> programs = new ArrayList<>();
        for (String client : named.names()) {
            ScenarioReader.problemOfActor(client).ifPresent(problem -> named.problem(client, problem));
            programs.add(new ProgramReader(resources, problems)
                    .read(client, named.find(client).orElseThrow()));
        }
        return List.copyOf(programs);
    }
}
