package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.fx.Browser;
import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.FileDialog;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.learn.handout.Handout;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.MatrixRow;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/** Plays a lesson or scenario step by step. It comes from a bundled catalog or from the user's own file. */
final class ScenarioPane extends StoryPane {
    private static final int MAX_PROBLEMS = 4;

    private final ScenarioCatalog catalog;

    private final Label problems = Labels.note("scenario-problems", "problem");

    ScenarioPane(ScenarioCatalog catalog, BooleanSupplier isStill) {
        super(catalog.chosenProperty().get(), isStill);
        this.catalog = catalog;
        ScenarioBox choice = new ScenarioBox(catalog);
        Button open = Buttons.icon(
                "scenario-open", texts.text("scenario.open"), MaterialDesignF.FOLDER_OPEN_OUTLINE, this::chooseFile);
        HBox.setHgrow(choice, Priority.ALWAYS);
        catalog.chosenProperty()
                .addListener((_, _, chosen) -> act(() -> model.choose(ScenarioFiles.inCurrentLanguage(chosen))));
        Retranslation.onLanguageChange(this, () -> act(model::translate));
        catalog.problemsProperty().addListener(_ -> refresh());
        Inputs.acceptFiles(this, this::open);
        layOut(Panes.column("scenario-head", 6, Panes.row(6, choice, open, saveMenu()), problems));
    }

    private void open(List<Path> files) {
        files.forEach(catalog::open);
    }

    private MenuButton saveMenu() {
        MenuButton menu = new MenuButton("", Icons.of(MaterialDesignC.CONTENT_SAVE_OUTLINE));
        menu.setId("scenario-save");
        menu.setMinWidth(USE_PREF_SIZE);
        menu.setAccessibleText(texts.text("page.save"));
        menu.setTooltip(new Tooltip(texts.text("page.save")));
        for (Handout handout : Handout.values()) {
            MenuItem item = new MenuItem(texts.text("page." + handout));
            item.setOnAction(_ -> savePage(handout));
            menu.getItems().add(item);
        }
        return menu;
    }

    private void savePage(Handout handout) {
        new FileDialog(getScene().getWindow())
                .suggesting(handout == Handout.STUDENTS ? "lessons.html" : "teacher.html")
                .askToSave()
                .ifPresent(file -> catalog.savePage(handout, file, () -> Browser.open(file.toUri())));
    }

    /** Takes the next step or, at the end of a scenario, moves to the next scenario. */
    @Override
    void forward() {
        if (model.isOver()) {
            catalog.next().ifPresent(catalog.chosenProperty()::set);
        } else {
            super.forward();
        }
    }

    @Override
    boolean canGoForward() {
        return model.isOver() ? catalog.next().isPresent() : super.canGoForward();
    }

    private void chooseFile() {
        new FileDialog(getScene().getWindow())
                .offering(texts.text("scenario.files"), "*.yaml", "*.yml")
                .askToOpen()
                .ifPresent(catalog::open);
    }

    /**
     * Handles a click on a row of the specification. Unless a scenario is in progress or the user is guessing rules,
     * the click chooses a scenario that covers the rule.
     */
    @Override
    void clicked(MatrixRow row) {
        if (model.isPredicting() || (!model.reports().isEmpty() && !model.isOver())) {
            super.clicked(row);
        } else {
            catalog.chooseFor(row);
        }
    }

    @Override
    void refresh() {
        problems.setText(catalog.problemsProperty().get().stream()
                .limit(MAX_PROBLEMS)
                .map(problem -> problem.location() + ": " + Texts.localized(problem.problem()))
                .collect(Collectors.joining("\n")));
        super.refresh();
    }
}
