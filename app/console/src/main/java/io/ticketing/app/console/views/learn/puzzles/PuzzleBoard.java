package io.ticketing.app.console.views.learn.puzzles;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.learn.puzzles.Game;
import io.ticketing.app.learn.puzzles.Move;
import io.ticketing.app.learn.puzzles.Puzzle;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Shows one puzzle's story, its two programs and the button that lets time pass. */
final class PuzzleBoard extends VBox {
    private static final Move PASS_TIME = new Move.PassTime();
    private static final ProgramCard.Shortcuts LEFT_HAND =
            new ProgramCard.Shortcuts(KeyCode.A, KeyCode.S, KeyCode.D, KeyCode.F);
    private static final ProgramCard.Shortcuts RIGHT_HAND =
            new ProgramCard.Shortcuts(KeyCode.H, KeyCode.J, KeyCode.K, KeyCode.L);

    private final Texts texts = Texts.forPackageOf(PuzzleBoard.class);
    private final PuzzleViewModel model;
    private final Puzzle puzzle;
    private final Label title = Labels.note("puzzle-title", "puzzle-title");
    private final Label story = Labels.note("puzzle-story", "puzzle-text");
    private final Label timeRule = Labels.note("puzzle-time-rule", "puzzle-status");
    private final KeyButton time = new KeyButton("puzzle-time", KeyCode.T);
    private final List<ProgramCard> cards;

    PuzzleBoard(PuzzleViewModel model) {
        this.model = model;
        this.puzzle = model.game().puzzle();
        this.cards = List.of(
                new ProgramCard(model, puzzle.programs().getFirst(), LEFT_HAND),
                new ProgramCard(model, puzzle.programs().getLast(), RIGHT_HAND));
        getStyleClass().add("puzzle-board");
        getChildren().addAll(title, story, sideBySide());
        if (puzzle.letsTimePass()) {
            time.setOnAction(_ -> model.play(PASS_TIME));
            HBox row = new HBox(12, time, timeRule);
            getChildren().add(row);
        }
    }

    private GridPane sideBySide() {
        GridPane grid = new GridPane(8, 0);
        for (ProgramCard card : cards) {
            ColumnConstraints half = new ColumnConstraints();
            half.setPercentWidth(50);
            grid.getColumnConstraints().add(half);
            grid.addRow(0, card);
        }
        grid.setMinWidth(0);
        return grid;
    }

    Puzzle puzzle() {
        return puzzle;
    }

    void refresh() {
        Game game = model.game();
        title.setText(PuzzleFormatter.translate(puzzle.title()));
        story.setText(PuzzleFormatter.translate(puzzle.explanation()));
        cards.forEach(ProgramCard::refresh);
        time.setText(texts.text("time.pass", game.secondsToPass()));
        time.setDisable(!game.isLegal(PASS_TIME));
        timeRule.setText(texts.text(puzzle.faults().contains(Puzzle.Fault.PAUSE) ? "time.rule.pause" : "time.rule"));
    }
}
