package io.ticketing.app.ui.patterns;

import io.ticketing.app.insight.pattern.KeyPattern;
import io.ticketing.app.insight.pattern.PatternSummary;
import io.ticketing.app.insight.pattern.PatternTracker;
import io.ticketing.app.table.PatternColumns;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.DrawingPane;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.words.Texts;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignK;

/**
 * Shows whether the lease of the selected key pattern (such as {@code order:*}) suits its hold times, charts the hold
 * times against the lease, and links to the matching keys. Use it only on the JavaFX thread.
 */
final class LeasePane extends HBox {
    private final Texts texts = Texts.forPackageOf(LeasePane.class);
    private final LeaseAdviceFormatter formatter = new LeaseAdviceFormatter();
    private final Label pattern = Labels.of("", "view-title");
    private final Label answer = Labels.note("pattern-answer", "strip-title");
    private final Label reasons = Labels.note("pattern-reasons");
    private final Button keys;
    private Optional<PatternSummary> shown = Optional.empty();
    private final DrawingPane chart =
            new DrawingPane(builder -> shown.ifPresent(row -> new LeaseChart(row).draw(builder)));

    LeasePane(Consumer<KeyPattern> showKeys) {

        keys = Buttons.of("pattern-keys", texts.text("keys"), MaterialDesignK.KEY_VARIANT, () -> shown.map(
                        PatternSummary::pattern)
                .ifPresent(showKeys));
        pattern.setId("pattern-name");
        VBox said = new VBox(6, Panes.row(12, pattern, keys), answer, reasons);
        said.prefWidthProperty().bind(widthProperty().multiply(0.5));
        said.setMinWidth(0);
        HBox.setHgrow(said, Priority.ALWAYS);
        chart.setId("pattern-chart");
        chart.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        chart.accessibleTextProperty().bind(reasons.textProperty());
        setMinWidth(0);
        chart.prefWidthProperty().bind(widthProperty().multiply(0.4));
        chart.minHeightProperty().bind(reasons.fontProperty().map(font -> LeaseChart.HEIGHT_EMS * font.getSize()));
        getStyleClass().addAll("toolbar", "lease-pane");
        setSpacing(24);
        getChildren().addAll(said, chart);
    }

    /**
     * Shows a key pattern, such as {@code order:*}.
     *
     * @param row the pattern's statistics, or empty if it has none in the chosen time window
     */
    void show(KeyPattern which, Optional<PatternSummary> row) {
        shown = row;
        pattern.setText(PatternColumns.ALL.name(which));
        answer.setText(row.map(formatter::answer).orElse(""));
        reasons.setText(row.map(formatter::reasons).orElseGet(() -> texts.text("quiet")));
        keys.setVisible(row.isPresent() && !which.equals(PatternTracker.OTHERS));
        chart.draw();
    }
}
