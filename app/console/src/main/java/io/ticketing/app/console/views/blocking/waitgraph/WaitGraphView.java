package io.ticketing.app.console.views.blocking.waitgraph;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Charts;
import io.ticketing.app.console.kit.EmptyReason;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Segments;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.status.LowerBounds;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitLink;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.ExportedNames;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.UndatedWaits;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignG;

/** Shows who waits for whom, which waits form cycles, and whether the queues are fair. */
public final class WaitGraphView extends BorderPane implements View {

    private final Texts texts = Texts.forPackageOf(WaitGraphView.class);
    private final WaitGraphFormatter formatter;
    private final NameLookup lookup;
    private final WaitGraphViewModel model;
    private final LiveTable<WaitLink> table;
    private final GraphPane picture;
    private final ObjectProperty<DisplayMode> displayMode = new SimpleObjectProperty<>(DisplayMode.TABLE);

    private final FairnessPane fairness;
    private final Label counts = Labels.of("", "muted");
    private final Label leftOut = Labels.paragraph("", "warning-text", "left-out");
    private final Label legend = Labels.paragraph("", "hint", "left-out");
    private final EmptyView empty;
    private final WindowClocks clocks;
    private final Runnable connect;
    private boolean isSeen;
    private UndatedWaits undated = UndatedWaits.NONE;

    /** The ways to show who waits for whom. */
    enum DisplayMode {
        TABLE,
        PICTURE
    }

    /**
     * Creates the view.
     *
     * @param open navigates to the key or client that was clicked
     * @param connect runs when the user presses the button that is shown while no server is chosen
     */
    public WaitGraphView(
            WaitGraphViewModel model,
            NameLookup lookup,
            WindowClocks clocks,
            Consumer<Subject> open,
            Runnable connect) {
        this.model = model;
        this.lookup = lookup;
        this.formatter = new WaitGraphFormatter(texts, lookup);
        this.clocks = clocks;
        this.connect = connect;
        this.table = new LiveTable<>(
                "wait-table", new WaitColumns(lookup, model::isOnCycle), model.links(), link -> link, clocks.shown());
        this.picture = new GraphPane(formatter, model, open, () -> model.touch(clocks.paceNanos()));

        this.fairness = new FairnessPane(model, formatter, texts);
        this.empty = new EmptyView(MaterialDesignG.GRAPH_OUTLINE, texts, "empty.none");
        getStyleClass().add("waitgraph-view");
        table.onOpen(link -> open.accept(new Subject.OfKey(link.key())));
        table.onInteraction(() -> model.touch(clocks.paceNanos()));
        table.decorate(
                "MARK",
                (cell, link) -> cell.icon(model.isOnCycle(link) ? MaterialDesignA.ALERT_OCTAGON : null, "mark-alarm"));
        table.decorate(
                "SINCE",
                (cell, link) -> LowerBounds.mark(
                        cell,
                        undated.isLowerBound(List.of(link.key()), link.request().sinceNanos())));
        table.setPlaceholder(empty);
        table.setAccessibleText(texts.text("title"));
        BorderPane waits = new BorderPane(new StackPane(table, picture));
        waits.setBottom(new VBox(leftOut, legend));
        SplitPane parts = Panes.split(0.72, waits, fairness);
        // An empty picture would hide the empty table's explanation.
        picture.visibleProperty()
                .bind(displayMode.isEqualTo(DisplayMode.PICTURE).and(Bindings.isNotEmpty(model.links())));
        table.visibleProperty().bind(picture.visibleProperty().not());
        setCenter(parts);
        explain(EmptyReason.NONE);
    }

    /** Creates the count of waiters and the choice of table or diagram, which belong in the toolbar of the enclosing view. */
    public Node tools() {
        return Panes.row(8, counts, Segments.of("waits", one -> texts.text("look." + one), displayMode));
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return List.of(
                new Exportable.Chart("waits-chart", () -> drawing(now.get())),
                new Exportable.Table("waits", () -> new WaitColumns(new ExportedNames(lookup), model.cycleTest())
                        .sheet(model.links(), now.get())),
                new Exportable.Table("overtaken", () -> new OvertakingColumns().sheet(model.errors(), now.get())));
    }

    private Drawing drawing(ClockMapping now) {
        WaitGraphRenderer renderer = new WaitGraphRenderer(
                new WaitGraphFormatter(texts, new ExportedNames(lookup)),
                model.links(),
                model::isOnCycle,
                Charts.WIDTH / Charts.EM);
        return Charts.at(
                texts.text("title"),
                now.nowWallMillis(),
                Math.max(Charts.WIDTH / 2, renderer.width(Charts.EM)),
                renderer.height(Charts.EM),
                renderer::draw);
    }

    @Override
    public void accept(Frame frame) {
        undated = frame.state().undated();
        isSeen = frame.state().link().isLive();
        table.setStale(!isSeen);
        explain(EmptyReason.of(frame.state()));
    }

    private void explain(EmptyReason reason) {
        empty.showMessage("empty." + reason.id());
        empty.setButton(reason == EmptyReason.NONE ? texts.text("empty.button") : "", connect);
    }

    @Override
    public void tick(long nowNanos) {
        model.tick(clocks.paceNanos());
        table.render(nowNanos);
        if (picture.isVisible()) {
            picture.tick();
        }

        legend.setText(picture.isVisible() ? texts.text("legend") : "");
        fairness.tick();
        counts.setText(isSeen ? formatter.counts(model.graph()) : texts.text("counts.unseen"));
        leftOut.setText(formatter.leftOut(model.graph()));
    }
}
