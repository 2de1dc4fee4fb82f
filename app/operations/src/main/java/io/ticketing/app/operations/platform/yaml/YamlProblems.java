package io.ticketing.app.operations.platform.yaml;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** Collects up to 20 errors in the YAML file of one scenario or fault plan. */
public final class YamlProblems {
    private static final int MAX = 20;
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cf}\\p{Cc}&&[^ \\t\\n\\r]]");

    private final String file;
    private final Map<YamlProblem, Integer> lines = new LinkedHashMap<>();

    public YamlProblems(String file) {
        this.file = file;
    }

    /** Records an error. A character that makes a wrong name or value look right is named first. */
    public void add(Node node, Problem problem) {
        int line = YamlText.lineOf(node);
        invisibleIn(problem.toString()).or(() -> typographicQuotes(node)).ifPresent(cause -> add(line, cause));
        add(line, problem);
    }

    private static Optional<Problem> invisibleIn(String message) {
        return INVISIBLE
                .matcher(message)
                .results()
                .findFirst()
                .map(found -> AppProblem.of(
                        "yaml.invisible", "U+%04X".formatted(found.group().codePointAt(0))));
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
