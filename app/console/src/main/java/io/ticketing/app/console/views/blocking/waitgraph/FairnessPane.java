package io.ticketing.app.console.views.blocking.waitgraph;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.operations.analysis.statistics.blocking.FairnessReport;
import io.ticketing.app.operations.analysis.statistics.blocking.Overtaking;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.beans.binding.Bindings;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/**
 * Shows whether the queues were served in order: what was checked and, for each violation, the waiter that was
 * overtaken and the request that overtook it.
 */
final class FairnessPane extends BorderPane {
    private static final double MIN_LIST_PIXELS = 80;

    private final WaitGraphViewModel model;
    private final WaitGraphFormatter formatter;
    private final FontIcon sign = Icons.of(MaterialDesignH.HELP_CIRCLE_OUTLINE);
    private final Label verdict = new Label("", sign);
    private final Label footnote = Labels.paragraph("", "hint");
    private @Nullable FairnessReport shown;

    FairnessPane(WaitGraphViewModel model, WaitGraphFormatter formatter, Texts texts) {
        this.model = model;
        this.formatter = formatter;
        getStyleClass().add("fairness");
        verdict.setId("fairness-verdict");
        verdict.setWrapText(true);
        VBox head = Panes.column("fairness-head", 4, Labels.title(texts.text("fairness")), verdict, footnote);
        ListView<Overtaking> list = new ListView<>(model.errors());
        list.setMinHeight(MIN_LIST_PIXELS);
        list.setId("overtakings");
        list.getStyleClass().add("overtakings");
        list.setCellFactory(_ -> new ErrorCell());
        // An empty list leaves its space to the table of waits.
        list.visibleProperty().bind(Bindings.isNotEmpty(model.errors()));
        list.managedProperty().bind(list.visibleProperty());
        maxHeightProperty().bind(list.visibleProperty().map(isShown -> isShown ? Double.MAX_VALUE : USE_PREF_SIZE));
        list.setAccessibleText(texts.text("fairness"));
        setTop(head);
        setCenter(list);
        Retranslation.onLanguageChange(this, () -> shown = null);
    }

    /** A split pane asks without a width. The head would then count as unwrapped, and push the list out of the pane. */
    @Override
    protected double computeMinHeight(double width) {
        return getCenter().isManaged() && getWidth() > 0
                ? getTop().prefHeight(getWidth()) + MIN_LIST_PIXELS
                : super.computeMinHeight(width);
    }

    void tick() {
        FairnessReport report = model.fairness();
        if (report.equals(shown)) {
            return;
        }
        shown = report;
        verdict.setText(formatter.verdict(report));
        footnote.setText(formatter.fairnessFootnote(report));
        boolean unfair = report.totalErrors() > 0;
        if (unfair) {
            mark(MaterialDesignA.ALERT_OCTAGON, "mark-alarm");
        } else if (report.checked() == 0) {
            mark(MaterialDesignH.HELP_CIRCLE_OUTLINE, "tree-icon");
        } else {
            mark(MaterialDesignC.CHECK_CIRCLE, "mark-good");
        }
    }

    private void mark(Ikon icon, String styleClass) {
        sign.setIconCode(icon);
        sign.getStyleClass().setAll("ikonli-font-icon", styleClass);
    }

    private final class ErrorCell extends ListCell<Overtaking> {
        private final Label at = Labels.uncut("", "muted");
        private final Label what = Labels.paragraph("");
        private final HBox box = new HBox(8, at, what);

        ErrorCell() {
            HBox.setHgrow(what, Priority.ALWAYS);
            // This makes the cell as wide as the list, so that the list does not scroll horizontally.
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable Overtaking error, boolean empty) {
            super.updateItem(error, empty);
            setGraphic(error == null || empty ? null : box);
            if (error != null) {
                at.setText(Formats.timeOfDay(error.wallMillis()));
                what.setText(formatter.error(error));
            }
        }
    }
}
