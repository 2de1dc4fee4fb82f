package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.MatrixRow;
import java.util.stream.Collectors;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ListCell;
import org.jspecify.annotations.Nullable;

/**
 * A drop-down list of scenario titles. The open list also shows the rules of the specification (such as A4) that each
 * scenario covers.
 */
final class ScenarioBox extends ComboBox<Scenario> {
    private final Texts texts = Texts.forPackageOf(ScenarioBox.class);

    ScenarioBox(ScenarioCatalog catalog) {
        setId("scenario-choice");
        setAccessibleText(texts.text("mode.SCENARIOS"));
        setMaxWidth(Double.MAX_VALUE);
        setMinWidth(0);
        setItems(catalog.all());
        setCellFactory(_ -> new Title(true));
        setButtonCell(new Title(false));
        valueProperty().bindBidirectional(catalog.chosenProperty());
        Retranslation.onLanguageChange(this, () -> setButtonCell(new Title(false)));
    }

    private final class Title extends ListCell<Scenario> {
        private final boolean withRows;

        Title(boolean withRows) {
            this.withRows = withRows;
            // The whole title is also shown above the picture.
            getStyleClass().add(Labels.CUT_AT_END);
        }

        @Override
        protected void updateItem(@Nullable Scenario scenario, boolean empty) {
            super.updateItem(scenario, empty);
            setText(scenario == null || empty ? null : title(scenario));
        }

        private String title(Scenario scenario) {
            String title = ScenarioTexts.translate(scenario.title());
            String rows = scenario.rows().stream().map(this::name).collect(Collectors.joining(" "));
            return withRows ? texts.text("scenario.title", title, rows) : title;
        }

        private String name(MatrixRow row) {
            return texts.text("row." + row + ".id");
        }
    }
}
