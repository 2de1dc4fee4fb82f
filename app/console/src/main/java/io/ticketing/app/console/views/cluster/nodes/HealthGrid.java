package io.ticketing.app.console.views.cluster.nodes;

import io.ticketing.app.console.kit.FocusTooltip;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.operations.analysis.health.FactReading;
import io.ticketing.app.operations.analysis.health.NodeFact;
import io.ticketing.app.operations.analysis.health.ReportedHealth;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

/** Shows what the nodes report about themselves, with a row for each fact and a column for each node. */
public final class HealthGrid extends GridPane {
    private static final PseudoClass STALE = PseudoClass.getPseudoClass("stale");
    private static final PseudoClass MARKED = PseudoClass.getPseudoClass("marked");
    private static final PseudoClass NEAR = PseudoClass.getPseudoClass("near");
    private static final List<NodeFact> FACTS = List.of(NodeFact.values());
    private static final double NAMES_EMS = 11;
    private static final double NARROWEST_EMS = 11;
    private static final double COLUMN_EMS = 14;

    private final Texts texts = Texts.forPackageOf(HealthGrid.class);
    private final Label title = Labels.uncut(texts.text("health"), "strip-title");
    private final List<NodeColumn> columns = new ArrayList<>();
    private List<ReportedHealth> shown = List.of();
    private int perBand;
    private double em;

    private record NodeColumn(Label head, List<FactCell> cells) {}

    /** The icons are created when they are first needed, because most cells never have one. */
    private static final class FactCell {
        final Label label = Labels.paragraph("", "fact-value");
        final Tooltip note = FocusTooltip.install(label);
        final ProgressBar bar = new ProgressBar(0);
        final Map<HealthMark, Node> icons = new EnumMap<>(HealthMark.class);

        void show(ReportedHealth health, NodeFact fact, String spoken) {
            FactReading reading = health.read(fact);
            Optional<HealthMark> mark = HealthMark.of(health, fact);
            boolean standsOut = health.isCurrent() && (reading.level().needsLook() || health.differs(fact));
            label.setText(reading.text());
            label.setAccessibleText(spoken);
            label.setGraphic(mark.map(one -> icons.computeIfAbsent(one, HealthMark::icon))
                    .orElse(null));
            label.pseudoClassStateChanged(MARKED, standsOut);
            label.pseudoClassStateChanged(STALE, !health.isCurrent());
            String reason = health.note(fact);
            note.setText(reason.isEmpty() ? spoken : reason);
            label.setFocusTraversable(standsOut);
            bar.setVisible(reading.share().isPresent());
            bar.setProgress(Math.floor(100 * reading.share().orElse(0)) / 100);
            bar.setAccessibleText(fact.title());
            bar.pseudoClassStateChanged(NEAR, standsOut);
        }
    }

    public HealthGrid(String id) {
        setId(id);
        getStyleClass().add("health-grid");
        setMinWidth(0);
        Retranslation.onLanguageChange(this, () -> {
            shown = List.of();
            perBand = 0;
        });
    }

    /** Returns whether all nodes stand comfortably side by side, and leave this much of the width. */
    boolean leavesRoom(double width, double ems) {
        return width >= em * (NAMES_EMS + COLUMN_EMS * columns.size() + ems);
    }

    /** Shows the nodes. Those that do not fit into the width continue in a further band below. */
    public void show(List<ReportedHealth> nodes, double width, ClockMapping now) {
        arrange(nodes.size(), width);
        if (!nodes.equals(shown)) {
            shown = nodes;
            for (int index = 0; index < nodes.size(); index++) {
                show(columns.get(index), nodes.get(index), now);
            }
        }
    }

    private void show(NodeColumn column, ReportedHealth health, ClockMapping now) {
        NodeState node = health.node();
        String name = health.all().size() == 1
                ? texts.text(node.isRelay() ? "health.relay" : "health.server")
                : node.isRelay() ? texts.text("health.relay.of", node.name()) : node.name();
        String head = health.isCurrent() || !node.hasStatistics()
                ? name
                : texts.text(
                        "health.stale",
                        name,
                        Formats.moment(now.wallMillisAt(node.facts().statisticsNanos()), now.nowWallMillis()));
        column.head().setText(head);
        for (int row = 0; row < FACTS.size(); row++) {
            NodeFact fact = FACTS.get(row);
            String spoken = texts.text(
                    "health.fact", head, fact.title(), health.read(fact).text());
            column.cells().get(row).show(health, fact, spoken);
        }
    }

    private void arrange(int count, double width) {
        double size = title.getFont().getSize();
        int fitting = width <= 0 ? count : (int) ((width / size - NAMES_EMS) / NARROWEST_EMS);
        int bands = Math.ceilDiv(count, Math.max(1, fitting));
        int next = Math.max(1, Math.ceilDiv(count, Math.max(1, bands)));
        if (count == columns.size() && next == perBand && size == em) {
            return;
        }
        perBand = next;
        em = size;
        shown = List.of();
        columns.clear();
        getChildren().setAll(title);
        getColumnConstraints().setAll(new ColumnConstraints(USE_PREF_SIZE, USE_COMPUTED_SIZE, USE_PREF_SIZE));
        for (int column = 0; column < perBand; column++) {
            ColumnConstraints equal = new ColumnConstraints(0, (COLUMN_EMS - 1) * em, USE_COMPUTED_SIZE);
            equal.setHgrow(count == 1 ? Priority.NEVER : Priority.ALWAYS);
            getColumnConstraints().add(equal);
        }
        for (int index = 0; index < count; index++) {
            addColumn(1 + index % perBand, index / perBand * (FACTS.size() + 1), count == 1);
        }
    }

    private void addColumn(int column, int top, boolean hasBars) {
        NodeColumn added = new NodeColumn(
                Labels.paragraph("", "strip-title"),
                Stream.generate(FactCell::new).limit(FACTS.size()).toList());
        columns.add(added);
        if (top > 0) {
            added.head().getStyleClass().add("further-band");
        }
        add(added.head(), column, top);
        for (int row = 0; row < FACTS.size(); row++) {
            FactCell cell = added.cells().get(row);
            if (column == 1) {
                add(Labels.uncut(FACTS.get(row).title()), 0, top + 1 + row);
            }
            add(cell.label, column, top + 1 + row);
            if (hasBars) {
                cell.bar.setMaxWidth(Double.MAX_VALUE);
                setHgrow(cell.bar, Priority.ALWAYS);
                add(cell.bar, column + 1, top + 1 + row);
            }
        }
    }
}
