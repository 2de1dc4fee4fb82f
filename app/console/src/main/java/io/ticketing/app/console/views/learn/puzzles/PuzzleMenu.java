package io.ticketing.app.console.views.learn.puzzles;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.learn.puzzles.Puzzle;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** The menu of puzzles, in which the solved ones have a trophy. */
final class PuzzleMenu extends MenuButton {
    private final Texts texts = Texts.forPackageOf(PuzzleMenu.class);
    private final PuzzleViewModel model;

    PuzzleMenu(PuzzleViewModel model) {
        this.model = model;
        setId("puzzle-choice");
        setMinWidth(USE_PREF_SIZE);
    }

    void refresh() {
        List<Puzzle> puzzles = model.puzzles();
        setText(texts.text("choice", puzzles.indexOf(model.game().puzzle()) + 1, puzzles.size()));
        getItems().setAll(puzzles.stream().map(this::itemOf).toList());
    }

    private MenuItem itemOf(Puzzle puzzle) {
        String title = PuzzleFormatter.translate(puzzle.title());
        MenuItem item = model.solved().contains(puzzle)
                ? new MenuItem(texts.text("choice.solved", title), Icons.of(MaterialDesignT.TROPHY))
                : new MenuItem(title, Icons.of(MaterialDesignP.PUZZLE_OUTLINE));
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> model.choose(puzzle));
        return item;
    }
}
