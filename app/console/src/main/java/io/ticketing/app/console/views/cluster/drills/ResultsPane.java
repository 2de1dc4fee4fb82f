package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.console.kit.Charts;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.drills.results.DrillRecord;
import io.ticketing.app.drills.results.DrillVerdict;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.function.Supplier;
import javafx.collections.FXCollections;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/** Shows the list of finished drills and the result of the selected drill. */
public final class ResultsPane extends BorderPane implements View {
    private final Texts texts = Texts.forPackageOf(ResultsPane.class);
    private final ResultColumns columns = new ResultColumns();
    private final LiveTable<DrillRecord> list =
            new LiveTable<>("drill-list", columns, FXCollections.observableArrayList());
    private final DrillViewModel model;
    private final ResultPage result;

    public ResultsPane(DrillViewModel model) {
        this.model = model;
        this.result = new ResultPage(model);
        list.setAccessibleText(texts.text("list"));
        list.rowState("alarming", this::isAlarming);
        list.decorate(
                "GAP",
                (cell, kept) -> cell.setGraphic(
                        isAlarming(kept) ? Icons.of(MaterialDesignA.ALERT_OCTAGON, "mark-alarm") : null));
        list.getSelectionModel().selectedItemProperty().addListener((_, _, kept) -> {
            if (kept != null) {
                result.show(kept);
            }
        });
        HBox results = new HBox(list, result);
        Ems.prefWidth(list, 560);
        Ems.prefWidth(result, 480);
        HBox.setHgrow(result, Priority.ALWAYS);
        results.visibleProperty().bind(result.visibleProperty());
        EmptyView nothing = new EmptyView(MaterialDesignP.PULSE, texts, "empty");
        nothing.visibleProperty().bind(result.visibleProperty().not());
        HBox.setHgrow(list, Priority.ALWAYS);
        StackPane below = new StackPane(nothing, results);
        below.getStyleClass().add("drill-results");
        setCenter(below);
    }

    private boolean isAlarming(DrillRecord kept) {
        return kept.result().verdict() == DrillVerdict.WRONG
                || kept.regressedFrom(model.results()).isPresent();
    }

    @Override
    public void tick(long nowNanos) {
        model.refreshResults(nowNanos);
        if (!model.results().equals(list.getItems())) {
            list.getItems().setAll(model.results());
            // Whether a result is alarming depends on the others, so a row that keeps its result may change too.
            list.render(nowNanos);
            list.getSelectionModel().clearAndSelect(0);
            list.scrollTo(0);
        }
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return List.of(
                new Exportable.Table("drills", () -> columns.sheet(model.results(), now.get())),
                new Exportable.Chart(
                        "drill-strip",
                        () -> Charts.at(
                                texts.text("strip.title"),
                                now.get().nowWallMillis(),
                                Charts.WIDTH,
                                Charts.WIDTH / 4,
                                result.renderer()::draw)));
    }
}
