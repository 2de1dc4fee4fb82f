package io.ticketing.app.drills.plans;

import io.ticketing.app.operations.action.AcquireLimits;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.yaml.YamlFields;
import io.ticketing.app.operations.platform.yaml.YamlProblem;
import io.ticketing.app.operations.platform.yaml.YamlProblems;
import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Parses a plan's YAML file strictly, and reports each problem with its line. See {@code docs/fault-plans.md}. */
public final class PlanReader {
    /** The limit on the faults of a plan, and that on its requests. */
    public static final int MAX_ENTRIES = 500;

    /** The limit on each time in a plan. */
    public static final Duration MAX_TIME = Duration.ofHours(24);

    private static final List<String> NAMES = List.of(
            "nodes",
            "wire",
            "election-timeout",
            "seed",
            "thorough",
            "stalls",
            "faults",
            "requests",
            "until",
            "saved-leader-changes",
            "saved-longest-outage");
    private static final String BUILT_IN = "built-in.yaml";
    private static final int MAX_BYTES = 1_024 * 1_024;
    private static final Duration MIN_ELECTION_TIMEOUT = Duration.ofMillis(10);
    private static final Duration MAX_ELECTION_TIMEOUT = Duration.ofSeconds(30);

    /** The result of reading a plan. */
    public sealed interface Outcome {}

    /** The plan can be played. */
    public record Valid(FaultPlan plan) implements Outcome {}

    /** The file has at least one error. The text of each begins with the file and the line. */
    public record Unreadable(List<YamlProblem> problems) implements Outcome {}

    private final YamlProblems problems;

    private PlanReader(String file) {
        this.problems = new YamlProblems(file);
    }

    /** Returns the plan with the faults that break most applications. */
    public static FaultPlan builtIn() {
        try (InputStream resource = Objects.requireNonNull(PlanReader.class.getResourceAsStream(BUILT_IN))) {
            return switch (read(BUILT_IN, new String(resource.readAllBytes(), StandardCharsets.UTF_8))) {
                case Valid valid -> valid.plan();
                case Unreadable broken -> throw new IllegalStateException(broken.toString());
            };
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    public static Outcome read(Path path) {
        String file = path.toString().replace('\\', '/');
        try {
            return read(file, TextFile.read(path, MAX_BYTES));
        } catch (UnreadableText failure) {
            return new Unreadable(List.of(new YamlProblem(file, failure.problem())));
        }
    }

    /** Parses the text of a plan. {@code file} is the name to use in messages. */
    public static Outcome read(String file, String text) {
        PlanReader reader = new PlanReader(file);
        Optional<FaultPlan> plan = YamlFields.compose(text, reader.problems, AppProblem.of("plan.faults"))
                .flatMap(reader::plan);
        List<YamlProblem> found = reader.problems.list();
        return plan.isPresent() && found.isEmpty() ? new Valid(plan.get()) : new Unreadable(found);
    }

    private Optional<FaultPlan> plan(Node root) {
        if (!(root instanceof MappingNode)) {
            problems.add(root, AppProblem.of("plan.faults"));
            return Optional.empty();
        }
        YamlFields fields = YamlFields.of(root, problems);
        fields.allowOnly(NAMES);
        int nodes = Integer.parseInt(fields.word("nodes", List.of("3", "5")));
        boolean isThorough =
                List.of("true", "yes").contains(fields.word("thorough", List.of("false", "true", "no", "yes")));
        if (fields.has("stalls") && !isThorough) {
            fields.problem("stalls", AppProblem.of("plan.stalls"));
        }
        WireVersion wire =
                fields.word("wire", List.of("0.3", "0.4")).equals("0.3") ? WireVersion.V0_3 : WireVersion.V0_4;
        List<PlannedFault> faults = faults(fields, nodes);
        return Optional.of(new FaultPlan(
                nodes,
                wire,
                fields.parsed("election-timeout", AppProblem.of("plan.is.election"), PlanReader::electionTimeout),
                fields.number("seed", Long.MIN_VALUE, Long.MAX_VALUE),
                isThorough,
                (int) fields.number("stalls", 1, FaultPlan.MAX_STALLS, FaultPlan.DEFAULT_STALLS),
                faults,
                new SavedTest(
                        requests(fields, nodes, wire, faults),
                        FaultReader.time(fields, "until"),
                        fields.number("saved-leader-changes", 0, Integer.MAX_VALUE).stream()
                                .mapToInt(Math::toIntExact)
                                .findFirst(),
                        FaultReader.time(fields, "saved-longest-outage"))));
    }

    /** As in the server's setting, a single time means the range up to twice that time. */
    private static Optional<FaultPlan.ElectionTimeout> electionTimeout(String text) {
        return TimeRange.parse(text, ChronoUnit.MILLIS)
                .filter(range -> range.min().compareTo(MIN_ELECTION_TIMEOUT) >= 0
                        && range.max().compareTo(MAX_ELECTION_TIMEOUT) <= 0)
                .map(range -> {
                    int min = (int) range.min().toMillis();
                    int max = (int) range.max().toMillis();
                    return new FaultPlan.ElectionTimeout(min, max == min ? 2 * min : max);
                });
    }

    private List<PlannedFault> faults(YamlFields fields, int nodes) {
        List<PlannedFault> faults = new ArrayList<>();
        readList(
                fields,
                "faults",
                new ListProblems(
                        AppProblem.of("plan.faults"),
                        AppProblem.of("plan.many", MAX_ENTRIES),
                        AppProblem.of("plan.entry")),
                entry -> new FaultReader(entry, nodes, faults).read().ifPresent(faults::add));
        return faults;
    }

    private List<PlannedRequest> requests(YamlFields fields, int nodes, WireVersion wire, List<PlannedFault> faults) {
        List<PlannedRequest> requests = new ArrayList<>();
        if (fields.has("requests")) {
            Problem shape = AppProblem.of("plan.request");
            readList(
                    fields,
                    "requests",
                    new ListProblems(shape, AppProblem.of("plan.manyrequests", MAX_ENTRIES), shape),
                    entry -> new RequestReader(entry, nodes, AcquireLimits.of(wire), faults, requests)
                            .read()
                            .ifPresent(requests::add));
        }
        return List.copyOf(requests);
    }

    private record ListProblems(Problem noList, Problem tooLong, Problem noFields) {}

    private void readList(YamlFields fields, String name, ListProblems ifWrong, Consumer<YamlFields> reader) {
        if (!(fields.find(name).orElse(null) instanceof SequenceNode list)) {
            fields.problem(name, ifWrong.noList);
        } else if (list.getValue().size() > MAX_ENTRIES) {
            fields.problem(name, ifWrong.tooLong);
        } else {
            for (Node entry : list.getValue()) {
                if (entry instanceof MappingNode) {
                    reader.accept(YamlFields.of(entry, problems));
                } else {
                    problems.add(entry, ifWrong.noFields);
                }
            }
        }
    }
}
