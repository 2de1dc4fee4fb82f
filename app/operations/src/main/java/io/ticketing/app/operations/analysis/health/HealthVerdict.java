package io.ticketing.app.operations.analysis.health;

import io.ticketing.app.operations.analysis.health.FactReading.Level;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers in a few sentences whether the nodes are well, with the most urgent first. */
public final class HealthVerdict {
    private final Texts texts = Texts.forPackageOf(HealthVerdict.class);
    private final List<ReportedHealth> nodes;
    private final List<ReportedHealth> current;
    private final List<String> sentences = new ArrayList<>();
    private Level level = Level.NORMAL;

    private record Concern(ReportedHealth node, NodeFact fact, FactReading reading) {}

    public HealthVerdict(List<ReportedHealth> nodes) {
        this.nodes = nodes;
        this.current = nodes.stream().filter(ReportedHealth::isCurrent).toList();
        addWarnings();
        addLags();
        List<Difference> differences = Difference.among(nodes);
        differences.stream().filter(Difference::needsLook).forEach(one -> add(Level.WARNING, one.sentence()));
        addAbsences();
        addUnknowns();
        if (sentences.isEmpty()) {
            sentences.add(texts.text(nodes.size() == 1 ? "verdict.calm" : "verdict.calm.alike"));
        }
        differences.stream().filter(one -> !one.needsLook()).forEach(one -> add(Level.NORMAL, one.sentence()));
    }

    public Level level() {
        return level;
    }

    public String text() {
        return String.join(" ", sentences);
    }

    private void addWarnings() {
        Map<NodeFact, List<Concern>> worstFirst = current.stream()
                .flatMap(node -> node.warnings().stream().map(fact -> new Concern(node, fact, node.read(fact))))
                .sorted(Comparator.comparing((Concern one) -> one.reading().level())
                        .reversed()
                        .thenComparing(Concern::fact))
                .collect(Collectors.groupingBy(Concern::fact, LinkedHashMap::new, Collectors.toList()));
        worstFirst.values().forEach(same -> add(same.getFirst().reading().level(), warning(same)));
    }

    /** Gives the value of the first node, and only names the others. */
    private String warning(List<Concern> same) {
        Concern first = same.getFirst();
        String title = first.fact().title();
        String value = first.reading().text();
        // All nodes behind a relay show that relay's values.
        if (nodes.size() == 1 || first.node().node().isRelay()) {
            return texts.text("verdict.warning", title, value);
        }
        String name = first.node().node().name();
        return same.size() == 1
                ? texts.text("verdict.warning.node", title, value, name)
                : texts.text(
                        "verdict.warning.nodes",
                        title,
                        value,
                        name,
                        names(same.stream().skip(1).map(Concern::node)));
    }

    private void addLags() {
        List<ReportedHealth> behind =
                current.stream().filter(ReportedHealth::isBehind).toList();
        if (!behind.isEmpty()) {
            add(Level.WARNING, texts.text("verdict.behind", names(behind.stream()), behind.size()));
        }
    }

    private void addAbsences() {
        if (current.size() < nodes.size()) {
            add(Level.UNKNOWN, texts.text("verdict.away", names(nodes.stream().filter(node -> !node.isCurrent()))));
        }
    }

    private void addUnknowns() {
        List<ReportedHealth> silent =
                current.stream().filter(node -> !node.unknowns().isEmpty()).toList();
        if (silent.isEmpty()) {
            return;
        }
        String facts = silent.stream()
                .flatMap(node -> node.unknowns().stream())
                .distinct()
                .map(NodeFact::title)
                .collect(Collectors.joining(", "));
        if (silent.getFirst().node().isRelay()) {
            add(Level.UNKNOWN, texts.text("verdict.relay"));
        } else if (nodes.size() == 1) {
            add(Level.UNKNOWN, texts.text("verdict.unknown", facts));
        } else {
            add(Level.UNKNOWN, texts.text("verdict.unknown.nodes", facts, names(silent.stream())));
        }
    }

    private static String names(Stream<ReportedHealth> nodes) {
        return nodes.map(node -> node.node().name()).collect(Collectors.joining(", "));
    }

    private void add(Level of, String sentence) {
        level = Collections.max(List.of(level, of));
        sentences.add(sentence);
    }
}
