package io.ticketing.app.console.views.patterns;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.DrawingPane;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternTracker;
import io.ticketing.app.operations.columns.PatternColumns;
import io.ticketing.app.operations.columns.UseFormatter;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignK;

/**
 * Shows what the selected pattern is used for and whether its lease suits its hold times, charts the hold
 * times against the lease, and links to the matching keys. Use it only on the JavaFX thread.
 */
final class LeasePane extends HBox {
    private final Texts texts = Texts.forPackageOf(LeasePane.class);
    private final LeaseAdviceFormatter formatter = new LeaseAdviceFormatter();
    private final Label pattern = Labels.of("", "strip-title", "mono", Labels.CUT_IN_MIDDLE);
    private final UseFormatter uses = new UseFormatter();
    private final Label use = Labels.note("pattern-use", "muted");
    private final Label answer = Labels.note("pattern-answer", "strip-title");
    private final Label reasons = Labels.note("pattern-reasons", "muted");
    private final Label advice = Labels.note("pattern-advice");
    private final Button keys;
    private Optional<PatternSummary> shown = Optional.empty();
    private final DrawingPane chart =
            new DrawingPane(builder -> shown.ifPresent(row -> new LeaseChart(row).draw(builder)));

    LeasePane(Consumer<KeyPattern> showKeys) {
        keys = Buttons.of("pattern-keys", texts.text("keys"), MaterialDesignK.KEY_VARIANT, () -> shown.map(
                        PatternSummary::pattern)
                .ifPresent(showKeys));
        pattern.setId("pattern-name");
        chart.setId("pattern-chart");
        chart.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        chart.accessibleTextProperty().bind(reasons.textProperty());
        chart.minHeightProperty().bind(reasons.fontProperty().map(font -> LeaseChart.HEIGHT_EMS * font.getSize()));
        Toolbar heading = new Toolbar(pattern, keys);
        heading.getStyleClass().setAll("lease-heading");
        Label chartTitle = Labels.title(texts.text("chart"));
        chartTitle.minHeightProperty().bind(keys.heightProperty());
        setMinWidth(0);
        getStyleClass().add("lease-pane");
        getChildren().addAll(half(heading, use, answer, advice, reasons), half(chartTitle, chart));
    }

    private VBox half(Node... parts) {
        VBox half = new VBox(8, parts);
        half.setMinWidth(0);
        half.prefWidthProperty().bind(widthProperty().multiply(0.45));
        HBox.setHgrow(half, Priority.ALWAYS);
        return half;
    }

    /**
     * Shows a key pattern, such as {@code order:*}.
     *
     * @param row the pattern's statistics, or empty if it has none in the chosen time window
     */
    void show(KeyPattern which, Optional<PatternSummary> row) {
        shown = row;
        pattern.setText(PatternColumns.ALL.name(which));
        use.setText(row.map(PatternSummary::profile).map(uses::explanation).orElse(""));
        answer.setText(row.map(formatter::answer).orElse(""));
        advice.setText(row.map(formatter::advice).orElse(""));
        reasons.setText(row.map(formatter::reasons).orElseGet(() -> texts.text("quiet")));
        keys.setVisible(row.isPresent() && !which.equals(PatternTracker.OTHERS));
        chart.draw();
    }
}
