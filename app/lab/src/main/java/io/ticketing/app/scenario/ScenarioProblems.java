package io.ticketing.app.scenario;

import io.ticketing.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import org.snakeyaml.engine.v2.nodes.Node;

/** Collects up to 20 errors in the YAML file of one scenario or fault plan. */
public final class ScenarioProblems {
    private static final int MAX = 20;

    private final String file;
    private final List<ScenarioProblem> list = new ArrayList<>();

    public ScenarioProblems(String file) {
        this.file = file;
    }

    static int lineOf(Node node) {
        return node.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
    }

    public void add(Node node, Problem problem) {
        add(lineOf(node), problem);
    }

    void add(int line, Problem problem) {
        ScenarioProblem placed = new ScenarioProblem(file + ":" + line, problem);
        if (list.size() < MAX && !list.contains(placed)) {
            list.add(placed);
        }
    }

    void ofFile(Problem problem) {
        list.add(new ScenarioProblem(file, problem));
    }

    public List<ScenarioProblem> list() {
        return List.copyOf(list);
    }
}
