package io.ticketing.app.ui.matrix;

import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Inputs;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.MatrixRow;
import java.io.File;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/** Chooses a scenario or opens one's own, plays it or goes step by step, and tells what each step did. */
final class ScenarioPane extends StoryPane {
    private static final int MOST_PROBLEMS = 4;

    private final ScenarioShelf shelf;
    private final Button step = new Button(texts.text("scenario.step"), Icons.of(MaterialDesignS.SKIP_NEXT));
    private final ToggleButton play = new ToggleButton("", Icons.of(MaterialDesignP.PLAY));
    private final Label explanation = Labels.paragraph("", "hint");
    private final Label problems = Labels.note("scenario-problems", "problem");

    ScenarioPane(ScenarioViewModel model, ScenarioShelf shelf, Runnable changed) {
        super(model, changed);
        this.shelf = shelf;
        ScenarioBox choice = new ScenarioBox(shelf);
        step.setId("scenario-step");
        play.setId("scenario-play");
        step.setOnAction(_ -> act(model::step));
        play.setOnAction(_ -> act(() -> model.play(play.isSelected())));
        FlowPane buttons = new FlowPane(6, 6, step, play, restart("scenario"), predict("scenario"));
        Button open = Buttons.icon(
                "scenario-open", texts.text("scenario.open"), MaterialDesignF.FOLDER_OPEN_OUTLINE, this::chooseFile);
        HBox.setHgrow(choice, Priority.ALWAYS);
        head("scenario", new VBox(6, new HBox(6, choice, open), problems, explanation, buttons));
        shelf.chosenProperty().addListener((_, _, chosen) -> act(() -> model.choose(chosen)));
        shelf.problemsProperty().addListener(_ -> refresh());
        Inputs.acceptFiles(this, files -> files.forEach(shelf::open));
        refresh();
    }

    private void chooseFile() {
        FileChooser chooser = new FileChooser();
        chooser.getExtensionFilters()
                .add(new FileChooser.ExtensionFilter(texts.text("scenario.files"), "*.yaml", "*.yml"));
        File chosen = chooser.showOpenDialog(getScene().getWindow());
        if (chosen != null) {
            shelf.open(chosen.toPath());
        }
    }

    /** Where nothing has begun, a row of the tables leads to a scenario that shows it. */
    @Override
    void clicked(MatrixRow row) {
        if (model.isPredicting() || (!model.reports().isEmpty() && !model.isOver())) {
            super.clicked(row);
        } else {
            shelf.chooseFor(row);
        }
    }

    @Override
    void refresh() {
        boolean hidden = model.isPredicting() && !model.isOver();
        explanation.setText(
                hidden
                        ? texts.text("scenario.hidden")
                        : ScenarioTexts.said(model.scenario().explanation()));
        problems.setText(shelf.problemsProperty().get().stream()
                .limit(MOST_PROBLEMS)
                .map(problem -> problem.place() + ": " + Texts.said(problem.problem()))
                .collect(Collectors.joining("\n")));
        step.setDisable(model.isOver() || model.isGuessDue());
        play.setDisable(model.isOver());
        play.setSelected(model.isPlaying());
        play.setText(texts.text(model.isPlaying() ? "scenario.pause" : "scenario.play"));
        super.refresh();
    }
}
