package io.ticketing.app.console.views.contention.blockers;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Charts;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.views.contention.routes.ContentionRoutes;
import io.ticketing.app.console.views.contention.waits.CyclesPane;
import io.ticketing.app.console.views.contention.waits.FairnessPane;
import io.ticketing.app.console.views.contention.waits.WaitColumns;
import io.ticketing.app.console.views.findings.CurrentFindings;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.Statistic;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitGraph;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitLink;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.output.export.Sheet;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.ExportedNames;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/**
 * Shows who makes others wait. Wait cycles are above the table of blockers. Below it are the details of the selected
 * blocker or else the heat map, and the check of queue order.
 */
public final class BlockersTab extends BorderPane implements View {
    private static final int MAX_TREES_IN_PICTURE = 40;

    private final Texts texts = Texts.forPackageOf(BlockersTab.class);
    private final InsightSource source;
    private final NameLookup lookup;
    private final BlockersViewModel model;
    private final BlockerColumns columns;
    private final BlockersTable table;
    private final BlockerDetails details;
    private final CyclesPane cycles;
    private final HeatMapPane heatMap;
    private final FairnessPane fairness;
    private final BooleanProperty hasHeatMap = new SimpleBooleanProperty(true);
    private final Label leftOut = Labels.paragraph("", "hint", "left-out");

    /**
     * Creates the tab.
     *
     * @param now supplies the displayed time
     */
    public BlockersTab(
            InsightSource source,
            CurrentFindings findings,
            NameLookup lookup,
            WindowClocks clocks,
            Supplier<ClockMapping> now,
            ContentionRoutes routes,
            BlockerActions actions) {
        this.source = source;
        this.lookup = lookup;
        model = new BlockersViewModel(source, findings::diagnosis);
        columns = new BlockerColumns(
                lookup, findings::diagnosis, found -> findings.formatter().title(found));
        table = new BlockersTable(model, columns, findings, clocks, routes.connect());
        details =
                new BlockerDetails(lookup, findings, actions, clocks.pace(), routes.showTimeline(), this::closeDetails);
        cycles = new CyclesPane(source, findings::diagnosis, lookup, actions.forceRelease());
        heatMap = new HeatMapPane(source, lookup, clocks.pace(), now, actions.openAt());
        fairness = new FairnessPane(source, lookup);
        table.onSelection(this::describeSelection);
        cycles.maxHeightProperty().bind(heightProperty().divide(3));
        BorderPane upper = new BorderPane(table);
        upper.setBottom(leftOut);
        upper.setMinHeight(0);
        SplitPane split = Panes.split(0.45, upper, detailsOrHeatMap());
        split.setMinSize(0, 0);
        setTop(new VBox(cycles));
        setCenter(split);
        setBottom(fairness);
    }

    /** The two share one place, so that selecting a row moves nothing in the table. */
    private StackPane detailsOrHeatMap() {
        ScrollPane scroll = Panes.scrolling(details);
        scroll.setId("blocker-details");
        scroll.visibleProperty()
                .bind(table.getSelectionModel().selectedItemProperty().isNotNull());
        heatMap.visibleProperty().bind(scroll.visibleProperty().not().and(hasHeatMap));
        StackPane both = new StackPane(heatMap, scroll);
        both.setMinSize(0, 0);
        return both;
    }

    private void closeDetails() {
        table.getSelectionModel().clearSelection();
        table.requestFocus();
    }

    private void describeSelection() {
        table.selected().ifPresentOrElse(row -> details.show(row.blocker()), details::clear);
    }

    @Override
    public void accept(Frame frame) {
        cycles.accept(frame);
        table.accept(frame);
        details.accept(frame);
    }

    @Override
    public void tick(long nowNanos) {
        cycles.tick(nowNanos);
        table.tick(nowNanos);
        describeSelection();
        heatMap.tick(nowNanos);
        hasHeatMap.set(!source.newest().missing().contains(Statistic.HEAT_MAP));
        fairness.tick(nowNanos);
        fairness.setVisible(!source.newest().missing().contains(Statistic.FAIRNESS));
        leftOut.setText(model.leftOut() == 0 ? "" : texts.text("leftout", Formats.count(model.leftOut())));
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        List<Exportable> all = new ArrayList<>();
        all.add(new Exportable.Table("blockers", () -> columns.sheet(model.all(), now.get())));
        all.addAll(heatMap.exports(now));
        all.add(new Exportable.Chart("waits-chart", () -> drawing(now.get())));
        all.add(new Exportable.Table("waits", () -> waits(now.get())));
        all.addAll(fairness.exports(now));
        return all;
    }

    private Sheet<WaitLink> waits(ClockMapping now) {
        WaitGraph graph = source.newest().graph();
        return new WaitColumns(new ExportedNames(lookup), graph).sheet(graph.links(), now);
    }

    private Drawing drawing(ClockMapping now) {
        ChainRenderer renderer = new ChainRenderer(
                model.ranked().stream().limit(MAX_TREES_IN_PICTURE).toList(),
                source.newest().graph().cycles(),
                new ExportedNames(lookup),
                Charts.WIDTH / Charts.EM);
        return Charts.at(
                texts.text("chain"),
                now.nowWallMillis(),
                Math.max(Charts.WIDTH / 2, renderer.width(Charts.EM)),
                renderer.height(Charts.EM),
                renderer::draw);
    }
}
