package io.ticketing.app.console.views.blocking.contention;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Charts;
import io.ticketing.app.console.kit.EmptyReason;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Segments;
import io.ticketing.app.console.kit.ThemeColours;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.status.LowerBounds;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.statistics.contention.ContentionStatistics;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.UndatedWaits;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** Shows the table of contention statistics, which reveals the contended keys. */
public final class ContentionView extends BorderPane implements View {

    private final Texts texts = Texts.forPackageOf(ContentionView.class);
    private final ContentionFormatter formatter = new ContentionFormatter(texts);
    private final ContentionViewModel model;
    private final LiveTable<LiveRow<ContentionStatistics>> table;
    private final ThemeColours colours = new ThemeColours();
    private final Label leftOut = Labels.paragraph("", "warning-text");
    private final EmptyView empty;
    private final WindowClocks clocks;
    private final Runnable connect;
    private UndatedWaits undated = UndatedWaits.NONE;

    /**
     * Creates the view.
     *
     * @param open navigates to the key that a table row is about
     * @param connect runs when the user presses the button that is shown while no server is chosen
     */
    public ContentionView(ContentionViewModel model, WindowClocks clocks, Consumer<Subject> open, Runnable connect) {
        this.model = model;
        this.clocks = clocks;
        this.connect = connect;
        this.table =
                new LiveTable<>("contention-table", model.columns(), model.shown(), LiveRow::value, clocks.shown());
        this.empty = new EmptyView(MaterialDesignC.CHART_BAR, texts, "empty.none");
        getStyleClass().add("contention-view");
        table.setPlaceholder(empty);
        table.setAccessibleText(texts.text("title"));
        prepareTable(open);
        setBottom(Panes.column("footnote", 2, leftOut, Labels.paragraph(texts.text("legend"), "hint"), colours.node()));
        setCenter(table);
        explain(EmptyReason.NONE);
    }

    private void prepareTable(Consumer<Subject> open) {
        table.sortBy(model::sortBy, "WAITING", false);
        table.onOpen(row -> open.accept(new Subject.OfKey(row.value().key())));
        table.onInteraction(() -> model.touch(clocks.paceNanos()));
        table.decorate(
                "LONGEST",
                (cell, row) -> LowerBounds.mark(cell, row.value().waiting() > 0 && isLowerBound(row.value())));
        table.draw("TREND", cell -> {
            Sparkline sparkline = new Sparkline(colours);
            return (row, _) -> {
                cell.setGraphic(sparkline);
                sparkline.show(row.value().trend());
            };
        });
    }

    /** Creates the control for the time window, which belongs in the toolbar of the enclosing view. */
    public Node tools() {

        return Segments.of(
                "contention", window -> Formats.duration(Duration.ofSeconds(window.seconds())), model.windowProperty());
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return List.of(
                new Exportable.Table(
                        "contention", () -> model.columns().sheet(LiveRow.values(model.shown()), now.get())),
                new Exportable.Chart("contention-chart", () -> drawing(now.get())));
    }

    private Drawing drawing(ClockMapping now) {
        ContentionChart chart = new ContentionChart(model.columns(), LiveRow.values(model.shown()), now.nowNanos());
        return Charts.at(texts.text("title"), now.nowWallMillis(), Charts.WIDTH, chart.height(Charts.EM), chart::draw);
    }

    private boolean isLowerBound(ContentionStatistics row) {
        return undated.isLowerBound(List.of(row.key()), row.longestSinceNanos());
    }

    @Override
    public void accept(Frame frame) {
        undated = frame.state().undated();
        table.setStale(!frame.state().link().isLive() && !model.shown().isEmpty());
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
        leftOut.setText(formatter.leftOut(model.newest()));
    }
}
