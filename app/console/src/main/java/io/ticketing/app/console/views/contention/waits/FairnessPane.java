package io.ticketing.app.console.views.contention.waits;

import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Links;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.statistics.blocking.FairnessReport;
import io.ticketing.app.operations.analysis.statistics.blocking.Overtaking;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.List;
import java.util.function.Supplier;
import javafx.beans.binding.Bindings;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/**
 * Shows whether the queues were served in order: what was checked and, for each violation, the waiter that was
 * overtaken and the request that overtook it.
 */
public final class FairnessPane extends VBox implements View {
    private static final double LIST_PIXELS = 72;
    private static final PseudoClass UNFAIR = PseudoClass.getPseudoClass("unfair");

    private final Texts texts = Texts.forPackageOf(FairnessPane.class);
    private final InsightSource source;
    private final WaitGraphFormatter formatter;
    private final ObservableList<Overtaking> errors = FXCollections.observableArrayList();
    private final Node alarm = Icons.of(MaterialDesignA.ALERT_OCTAGON, "mark-alarm");
    private final Label verdict = Labels.note("fairness-verdict");
    private final Label footnote = Labels.paragraph("", "hint");
    private @Nullable FairnessReport shown;

    public FairnessPane(InsightSource source, NameLookup lookup) {
        this.source = source;
        this.formatter = new WaitGraphFormatter(texts, lookup);
        getStyleClass().add("fairness");

        ListView<Overtaking> list = new ListView<>(errors);
        Ems.prefHeight(list, LIST_PIXELS);
        list.setId("overtakings");
        list.getStyleClass().add("overtakings");
        list.setCellFactory(_ -> new ErrorCell());
        list.visibleProperty().bind(Bindings.isNotEmpty(errors));
        list.managedProperty().bind(list.visibleProperty());
        list.setAccessibleText(texts.text("fairness"));
        getChildren().addAll(new Toolbar(Labels.uncut(texts.text("fairness")), verdict, footnote), list);
        Retranslation.onLanguageChange(this, () -> shown = null);
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return List.of(new Exportable.Table("overtaken", () -> new OvertakingColumns().sheet(errors, now.get())));
    }

    @Override
    public void tick(long nowNanos) {
        FairnessReport report = source.newest().fairness();
        if (report.equals(shown)) {
            return;
        }
        shown = report;
        ItemLists.update(errors, report.errors());
        verdict.setText(formatter.verdict(report));
        footnote.setText(formatter.fairnessFootnote(report));
        boolean unfair = report.totalErrors() > 0;
        verdict.setGraphic(unfair ? alarm : null);
        pseudoClassStateChanged(UNFAIR, unfair);
    }

    private final class ErrorCell extends ListCell<Overtaking> {
        private final Label at = Labels.uncut("", "muted");
        private final Label what = Labels.paragraph("");
        private final Hyperlink key =
                Links.to("", () -> new Subject.OfKey(getItem().key()));
        private final VBox box = new VBox(Panes.row(8, at, key), what);

        ErrorCell() {
            key.getStyleClass().add(Labels.CUT_IN_MIDDLE);
            // This makes the cell as wide as the list, so that the list does not scroll horizontally.
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable Overtaking error, boolean empty) {
            super.updateItem(error, empty);
            setGraphic(error == null || empty ? null : box);
            if (error != null) {
                at.setText(Formats.timeOfDay(error.grant().wallMillis()));
                key.setText(formatter.key(error.key()));
                what.setText(formatter.error(error));
            }
        }
    }
}
