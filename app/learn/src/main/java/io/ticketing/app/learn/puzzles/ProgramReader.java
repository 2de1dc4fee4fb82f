package io.ticketing.app.learn.puzzles;

import io.ticketing.app.learn.lessons.read.CastReader;
import io.ticketing.app.learn.simulation.ResourceSpec;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.yaml.YamlFields;
import io.ticketing.app.operations.platform.yaml.YamlProblems;
import io.ticketing.protocol.KeySet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Parses the lines of one program, and refuses those that make no sense after the lines before them. */
final class ProgramReader {
    private static final List<String> KINDS = List.of("acquire", "release", "read", "write", "check-lease");
    private static final int DEFAULT_LEASE_SECONDS = 30;

    private final List<String> resources;
    private final YamlProblems problems;
    private final Set<KeySet> held = new HashSet<>();
    private String lastRead = "";

    ProgramReader(List<ResourceSpec> resources, YamlProblems problems) {
        this.resources = resources.stream().map(ResourceSpec::name).toList();
        this.problems = problems;
    }

    Program read(String client, Node program) {
        List<Node> nodes = program instanceof SequenceNode sequence ? sequence.getValue() : List.of();
        if (nodes.isEmpty() || nodes.size() > Program.MAX_LINES) {
            problems.add(program, AppProblem.of("puzzle.lines", client, Program.MAX_LINES));
            return new Program(client, List.of());
        }
        List<Instruction> lines = new ArrayList<>();
        for (Node node : nodes) {
            line(node)
                    .ifPresentOrElse(
                            lines::add,
                            () -> problems.add(node, AppProblem.of("puzzle.line", String.join(", ", KINDS))));
        }
        return new Program(client, List.copyOf(lines));
    }

    private Optional<Instruction> line(Node node) {
        if (!(node instanceof MappingNode)) {
            return Optional.empty();
        }
        YamlFields fields = YamlFields.of(node, problems);
        return fields.oneOf(KINDS).map(kind -> switch (kind) {
            case "acquire" -> acquire(fields);
            case "release" -> release(fields);
            case "read" -> readValue(fields);
            case "write" -> writeValue(fields);
            case "check-lease" -> checkLease(fields);
            default -> throw new IllegalStateException("A kind of line has no reader: " + kind);
        });
    }

    private Instruction acquire(YamlFields fields) {
        fields.allowOnly(List.of("acquire", "lease", "timeout"));
        KeySet keys = fields.keys("acquire");
        if (held.stream().anyMatch(earlier -> !Collections.disjoint(earlier.keys(), keys.keys()))) {
            fields.problem("acquire", AppProblem.of("puzzle.held"));
        }
        held.add(keys);
        OptionalInt timeout =
                fields.has("timeout") ? OptionalInt.of(seconds(fields, "timeout", 1)) : OptionalInt.empty();
        return new Instruction.Acquire(keys, seconds(fields, "lease", DEFAULT_LEASE_SECONDS), timeout);
    }

    private Instruction release(YamlFields fields) {
        fields.allowOnly(List.of("release"));
        KeySet keys = fields.keys("release");
        if (!held.remove(keys)) {
            fields.problem("release", AppProblem.of("puzzle.unheld"));
        }
        return new Instruction.Release(keys);
    }

    private Instruction readValue(YamlFields fields) {
        fields.allowOnly(List.of("read"));
        lastRead = resource(fields, "read");
        return new Instruction.Read(lastRead);
    }

    private Instruction writeValue(YamlFields fields) {
        fields.allowOnly(List.of("write", "add"));
        String resource = resource(fields, "write");
        if (resources.contains(resource) && !resource.equals(lastRead)) {
            fields.problem("write", AppProblem.of("puzzle.unread", resource));
        }
        // A second write from the same read would lose the first one without any help from the scheduler.
        lastRead = "";
        if (!fields.has("add")) {
            fields.problem("add", AppProblem.of("puzzle.add"));
        }
        return new Instruction.Write(resource, fields.number("add", -CastReader.MAX_VALUE, CastReader.MAX_VALUE, 0));
    }

    private Instruction checkLease(YamlFields fields) {
        fields.allowOnly(List.of("check-lease"));
        if (held.isEmpty()) {
            fields.problem("check-lease", AppProblem.of("puzzle.nolease"));
        }
        return new Instruction.CheckLease(seconds(fields, "check-lease", 1));
    }

    private String resource(YamlFields fields, String name) {
        String resource = fields.required(name, AppProblem.of("scenario.is.resource"));
        if (!resource.isEmpty() && !resources.contains(resource)) {
            fields.problem(name, AppProblem.of("puzzle.resource", resource));
        }
        return resource;
    }

    private static int seconds(YamlFields fields, String name, int otherwise) {
        return (int) fields.seconds(name, 1, Instruction.MAX_SECONDS, otherwise);
    }
}
