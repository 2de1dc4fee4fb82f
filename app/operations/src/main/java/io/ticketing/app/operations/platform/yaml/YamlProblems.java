package io.ticketing.app.operations.platform.yaml;

import io.ticketing.problem.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.nodes.Node;

/** Collects up to 20 errors in the YAML file of one scenario or fault plan. */
public final class YamlProblems {
    private static final int MAX = 20;

    private final String file;
    private final Map<YamlProblem, Integer> lines = new LinkedHashMap<>();

    public YamlProblems(String file) {
        this.file = file;
    }

    static int lineOf(Node node) {
        return node.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
    }

    public void add(Node node, Problem problem) {
        add(lineOf(node), problem);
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
