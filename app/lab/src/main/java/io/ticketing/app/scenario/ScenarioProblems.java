package io.ticketing.app.scenario;

import java.util.ArrayList;
import java.util.List;
import org.snakeyaml.engine.v2.nodes.Node;

/** The problems of one file, at most so many. */
final class ScenarioProblems {
    private static final int MOST = 20;

    private final String file;
    private final List<ScenarioProblem> list = new ArrayList<>();

    ScenarioProblems(String file) {
        this.file = file;
    }

    static int lineOf(Node node) {
        return node.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
    }

    void add(Node node, String sentence) {
        add(lineOf(node), sentence);
    }

    void add(int line, String sentence) {
        ScenarioProblem problem = new ScenarioProblem(file + ":" + line, sentence);
        if (list.size() < MOST && !list.contains(problem)) {
            list.add(problem);
        }
    }

    void ofFile(String sentence) {
        list.add(new ScenarioProblem(file, sentence));
    }

    List<ScenarioProblem> list() {
        return List.copyOf(list);
    }
}
