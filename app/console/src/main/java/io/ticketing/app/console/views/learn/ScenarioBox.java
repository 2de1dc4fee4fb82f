package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ListCell;
import org.jspecify.annotations.Nullable;

/** A drop-down list of scenario titles. */
final class ScenarioBox extends ComboBox<Scenario> {

    ScenarioBox(ScenarioCatalog catalog) {
        setId("scenario-choice");
        setAccessibleText(Texts.forPackageOf(ScenarioBox.class).text("scenario.files"));
        setMaxWidth(Double.MAX_VALUE);
        setMinWidth(0);
        setItems(catalog.all());
        setCellFactory(_ -> new Title());
        setButtonCell(new Title());
        valueProperty().bindBidirectional(catalog.chosenProperty());
        Retranslation.onLanguageChange(this, () -> setButtonCell(new Title()));
    }

    private static final class Title extends ListCell<Scenario> {
        Title() {
            // The whole title is also shown above the picture.
            getStyleClass().add(Labels.CUT_AT_END);
        }

        @Override
        protected void updateItem(@Nullable Scenario scenario, boolean empty) {
            super.updateItem(scenario, empty);
            setText(scenario == null || empty ? null : ScenarioTexts.translate(scenario.title()));
        }
    }
}
