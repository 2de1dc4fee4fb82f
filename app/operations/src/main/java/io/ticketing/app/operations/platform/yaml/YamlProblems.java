package io.ticketing.app.operations.platform.yaml;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** Collects up to 20 errors in the YAML file of one scenario or fault plan. */
public final class YamlProblems {
    private static final int MAX = 20;

    private final String file;
    private final Map<YamlProblem, Integer> lines = new LinkedHashMap<>();
    private List<TypedLine> source = List.of();

    public YamlProblems(String file) {
        this.file = file;
    }

    static int lineOf(Node node) {
        return node.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
    }

    void explainFrom(List<TypedLine> source) {
        this.source = source;
    }

    /** Records an error. A slip can give valid YAML with another meaning, so a slip in the same line is named first. */
    public void add(Node node, Problem problem) {
        int line = lineOf(node);
        if (line <= source.size()) {
            TypedLine typed = source.get(line - 1);
            typed.slipInStructure()
                    .or(() -> TypedLine.invisibleIn(problem.toString()))
                    .or(() -> typographicQuotes(node))
                    .or(() -> isEmpty(node) ? typed.valueTakenForComment() : Optional.empty())
                    .ifPresent(slip -> add(line, slip));
        }
        add(line, problem);
    }

    private static boolean isEmpty(Node node) {
        return node instanceof ScalarNode scalar && scalar.getValue().isEmpty();
    }

    private static Optional<Problem> typographicQuotes(Node node) {
        return node instanceof ScalarNode scalar && scalar.getValue().matches("[“”„‘’‚«»].*")
                ? Optional.of(AppProblem.of("yaml.quote.typographic"))
                : Optional.empty();
    }

    void add(int line, Problem problem) {
        YamlProblem placed = new YamlProblem(file + ":" + line, problem);
        if (lines.size() < MAX) {
            lines.put(placed, line);
        }
    }

    void ofFile(Problem problem) {
        lines.put(new YamlProblem(file, problem), 0);
    }

    /** Returns the errors in the order of their lines. */
    public List<YamlProblem> list() {
        return lines.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
