package io.ticketing.app.console.views.blocking;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Segments;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.views.blocking.contention.ContentionView;
import io.ticketing.app.console.views.blocking.contention.ContentionViewModel;
import io.ticketing.app.console.views.blocking.waitgraph.CyclesPane;
import io.ticketing.app.console.views.blocking.waitgraph.WaitGraphView;
import io.ticketing.app.console.views.blocking.waitgraph.WaitGraphViewModel;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/**
 * Shows who blocks whom. Wait cycles appear at the top. Below them the user chooses one of three panes: the blocking
 * holders with the heat map, the contention statistics, or the wait graph.
 */
public final class BlockingView extends BorderPane implements View {
    private final Texts texts = Texts.forPackageOf(BlockingView.class);
    private final ObjectProperty<Part> part = new SimpleObjectProperty<>(Part.BLOCKERS);
    private final Map<Part, List<View>> views = new EnumMap<>(Part.class);
    private final StackPane parts = new StackPane();
    private final CyclesPane cycles;

    private enum Part {
        BLOCKERS,
        FIGURES,
        GRAPH
    }

    /**
     * Creates the view.
     *
     * @param now supplies the displayed time
     */
    public BlockingView(
            InsightSource source,
            NameLookup lookup,
            WindowClocks clocks,
            Supplier<ClockMapping> now,
            BlockingRoutes routes) {
        ContentionViewModel contention = new ContentionViewModel(source, lookup);
        BlockersPane blockers = new BlockersPane(new BlockersViewModel(source), lookup, clocks, now, routes);
        HeatMapPane heatMap = new HeatMapPane(source, contention.windowProperty(), lookup, clocks.pace(), now, routes);
        ContentionView figures = new ContentionView(contention, clocks, routes.open(), routes.connect());
        WaitGraphView graph =
                new WaitGraphView(new WaitGraphViewModel(source), lookup, clocks, routes.open(), routes.connect());
        add(Part.BLOCKERS, Panes.split(0.56, blockers, heatMap), blockers, heatMap);
        add(Part.FIGURES, figures, figures);
        add(Part.GRAPH, graph, graph);
        cycles = new CyclesPane(source, lookup, routes.open(), routes.forceRelease());
        cycles.maxHeightProperty().bind(heightProperty().divide(3));
        getStyleClass().add("blocking-view");
        parts.setMinSize(0, 0);
        setMinSize(0, 0);
        Toolbar bar = new Toolbar(
                Labels.of(texts.text("title"), "view-title"),
                Segments.of("blocking", one -> texts.text("part." + one), part),
                Panes.spacer(),
                onlyIn(Part.FIGURES, figures.tools()),
                onlyIn(Part.GRAPH, graph.tools()));
        setTop(new VBox(bar, cycles));
        setCenter(parts);
    }

    private void add(Part which, Region content, View... ofPart) {
        views.put(which, List.of(ofPart));
        content.setMinSize(0, 0);
        parts.getChildren().add(onlyIn(which, content));
    }

    private Node onlyIn(Part which, Node node) {
        node.visibleProperty().bind(part.isEqualTo(which));
        node.managedProperty().bind(node.visibleProperty());
        return node;
    }

    @Override
    public void showPart(String formerId) {
        part.set(formerId.equals("waitgraph") ? Part.GRAPH : Part.FIGURES);
    }

    @Override
    public void accept(Frame frame) {
        cycles.accept(frame);
        views.values().stream().flatMap(List::stream).forEach(view -> view.accept(frame));
    }

    @Override
    public void tick(long nowNanos) {
        cycles.tick(nowNanos);
        shown().forEach(view -> view.tick(nowNanos));
    }

    private Stream<View> shown() {
        return views.getOrDefault(part.get(), List.of()).stream();
    }

    /**
     * Returns the exportable tables and charts of all panes. Hidden panes are not kept up to date, so each pane is
     * refreshed just before it is exported.
     */
    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return Stream.concat(shown(), views.values().stream().flatMap(List::stream))
                .distinct()
                .flatMap(view -> view.exports(now).stream()
                        .map(one -> one.after(() -> view.tick(now.get().nowNanos()))))
                .toList();
    }
}
