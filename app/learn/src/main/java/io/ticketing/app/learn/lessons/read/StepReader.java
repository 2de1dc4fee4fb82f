package io.ticketing.app.learn.lessons.read;

import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.yaml.YamlFields;
import io.ticketing.app.operations.platform.yaml.YamlProblems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Parses the steps of a scenario and expands its repeats. */
final class StepReader {
    private static final int MAX_DEPTH = 3;

    private final StepKinds kinds;
    private final List<String> kindNames;
    private final YamlProblems problems;
    private boolean tooMany;

    StepReader(StepKinds kinds, YamlProblems problems) {
        this.kinds = kinds;
        this.kindNames =
                Stream.concat(kinds.names().stream(), Stream.of("repeat")).toList();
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
        Optional<String> kind = fields.oneOf(kindNames);
        if (kind.isEmpty()) {
            problems.add(node, AppProblem.of("scenario.step", String.join(", ", kindNames)));
        } else if (kind.get().equals("repeat")) {
            repeat(read, fields, depth);
        } else {
            read.add(kinds.read(kind.get(), fields));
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
}
