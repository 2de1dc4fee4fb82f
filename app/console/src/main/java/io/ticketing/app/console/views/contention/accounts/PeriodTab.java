package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Charts;
import io.ticketing.app.console.kit.DrawingPane;
import io.ticketing.app.console.kit.EmptyReason;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Links;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.views.contention.routes.ContentionRoutes;
import io.ticketing.app.console.views.findings.CurrentFindings;
import io.ticketing.app.operations.analysis.client.SubjectNames;
import io.ticketing.app.operations.analysis.periods.PeriodReport;
import io.ticketing.app.operations.analysis.periods.PeriodRow;
import io.ticketing.app.operations.columns.PeriodColumns;
import io.ticketing.app.operations.columns.PeriodFormatter;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ConsoleState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** Shows the patterns or the clients of a day, a week or a month, with the charts of the selected row below them. */
public final class PeriodTab extends StackPane implements View {
    private static final double MIN_CHART_PIXELS = 150;

    private final Texts texts = Texts.forPackageOf(PeriodTab.class);
    private final PeriodFormatter formatter = new PeriodFormatter();
    private final String id;
    private final PeriodsViewModel model;
    private final PeriodColumns columns;
    private final SortedRows<PeriodRow> rows;
    private final NameLookup lookup;
    private final WindowClocks clocks;
    private final RowsTable<PeriodRow> table;
    private final Label name = Labels.of("", "strip-title", Labels.CUT_IN_MIDDLE);
    private final Label caption = Labels.uncut("", "muted");
    private final Button open;
    private final DrawingPane canvas = new DrawingPane(this::draw);
    private final VBox details;
    private final SplitPane split;
    private final EmptyView empty = new EmptyView(MaterialDesignC.CHART_BAR, texts, "empty.none");
    private Optional<PeriodChart> chart = Optional.empty();
    private OptionalInt pointed = OptionalInt.empty();
    private double em;

    /** Creates the tab of the patterns, or else that of the clients. */
    public PeriodTab(
            boolean isByPattern,
            PeriodsViewModel model,
            CurrentFindings findings,
            NameLookup lookup,
            WindowClocks clocks,
            ContentionRoutes routes) {
        this.id = isByPattern ? "period-patterns" : "period-clients";
        this.columns = isByPattern ? PeriodColumns.BY_PATTERN : PeriodColumns.BY_CLIENT;
        this.rows = isByPattern ? model.patterns : model.clients;
        this.model = model;
        this.lookup = lookup;
        this.clocks = clocks;
        table = new RowsTable<>(id + "-table", rows, findings, clocks, routes.connect());
        table.setAccessibleText(isByPattern ? texts.text("patterns") : texts.text("clients"));
        FigureCell.install(table, columns);
        name.setId(id + "-name");
        open = Buttons.of(
                id + "-open",
                texts.text("period.open"),
                MaterialDesignA.ARROW_EXPAND,
                () -> rows.detailed().ifPresent(subject -> Links.open(this, subject)));
        prepareCanvas();
        details = Panes.column("row-details", 8, new Toolbar(name, caption, Panes.spacer(), open), canvas);
        ScrollPane scroll = Panes.scrolling(details);
        scroll.setFitToHeight(true);
        scroll.setMinHeight(0);
        split = Panes.split(0.5, table, scroll);
        empty.visibleProperty().bind(split.visibleProperty().not());
        getChildren().addAll(split, empty);
    }

    private void prepareCanvas() {
        canvas.setId(id + "-chart");
        canvas.getStyleClass().add("tile-chart");
        canvas.setFocusTraversable(true);
        canvas.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        Ems.minHeight(canvas, MIN_CHART_PIXELS);
        canvas.setPrefHeight(0);
        VBox.setVgrow(canvas, Priority.ALWAYS);
        canvas.setOnMouseMoved(event ->
                chart.ifPresent(shown -> point(OptionalInt.of(shown.stepAt(event.getX(), canvas.getWidth(), em)))));
        canvas.setOnMouseExited(_ -> point(OptionalInt.empty()));
        canvas.focusedProperty().subscribe(() -> point(OptionalInt.empty()));
        canvas.setOnKeyPressed(event -> chart.ifPresent(shown -> {
            if (!event.isAltDown() && (event.getCode() == KeyCode.LEFT || event.getCode() == KeyCode.RIGHT)) {
                long step = pointed.orElse(shown.steps()) + (event.getCode() == KeyCode.LEFT ? -1L : 1L);
                point(OptionalInt.of(Math.clamp(step, 0, shown.steps() - 1)));
                event.consume();
            }
        }));
    }

    private void point(OptionalInt step) {
        pointed = step;
        describe();
    }

    private void draw(DrawingBuilder builder) {
        em = builder.em();
        chart.ifPresent(shown -> shown.draw(builder));
    }

    @Override
    public void accept(Frame frame) {
        model.accept(frame.state());
        table.accept(frame);
    }

    @Override
    public void tick(long nowNanos) {
        model.update(nowNanos, clocks.paceNanos(), () -> tick(nowNanos));
        Optional<PeriodReport> report = model.report();
        split.setVisible(report.filter(known -> !known.isEmpty()).isPresent());
        ConsoleState state = model.state();
        if (!state.journal().hasClock() && !state.link().isLive()) {
            empty.showMessage("empty." + EmptyReason.of(state).id());
        } else if (report.isEmpty()) {
            empty.showMessage(texts.text("period.loading"), "");
        } else {
            empty.showMessage(texts.text("period.empty"), formatter.whyEmpty(state.journal()));
        }
        table.tick(nowNanos);
        describe();
    }

    private void describe() {
        Optional<PeriodRow> row = rows.selected().map(LiveRow::value);
        Optional<PeriodChart> next = model.report()
                .flatMap(report -> row.map(one -> new PeriodChart(
                        report,
                        one,
                        pointed.stream()
                                .filter(step -> step < report.observedNanos().size())
                                .findAny())));
        details.setVisible(rows.detailed().isPresent());
        name.setText(row.map(one -> columns.onScreen().getFirst().text(one, 0, lookup))
                .or(() -> rows.detailed().map(subject -> SubjectNames.name(subject, lookup)))
                .orElse(""));
        open.setVisible(
                row.stream().noneMatch(one -> one.isOthers() || one.name().isEmpty()));
        String text = next.map(PeriodChart::caption).orElseGet(() -> texts.text("period.quiet"));
        if (!next.equals(chart) || !text.equals(caption.getText())) {
            chart = next;
            caption.setText(text);
            canvas.setAccessibleText(chart.map(PeriodChart::spoken).orElse(text));
            canvas.draw();
        }
    }

    /** Says which time the table covers and what it lacks, or nothing while there is no table. */
    public String note() {
        return model.report()
                .filter(report -> !report.isEmpty())
                .map(report -> String.join(" ", formatter.sentences(report, rows.all())))
                .orElse("");
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return Stream.concat(
                        Stream.of(new Exportable.Table(id, () -> rows.sheet(columns, now.get()))),
                        chart.filter(_ -> isVisible()).stream().map(this::exported))
                .toList();
    }

    private Exportable exported(PeriodChart shown) {
        PeriodChart whole = new PeriodChart(shown.report(), shown.row(), OptionalInt.empty());
        String title = String.join(", ", name.getText(), whole.caption());
        return new Exportable.Chart(
                "period-chart",
                () -> Charts.over(
                        title,
                        whole.report().startMillisOf(0),
                        whole.report().untilMillis(),
                        Charts.WIDTH,
                        40 * Charts.EM,
                        whole::draw));
    }
}
