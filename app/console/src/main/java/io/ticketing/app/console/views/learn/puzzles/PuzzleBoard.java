package io.ticketing.app.console.views.learn.puzzles;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.learn.puzzles.Game;
import io.ticketing.app.learn.puzzles.Move;
import io.ticketing.app.learn.puzzles.Puzzle;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.time.Duration;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Shows one puzzle's two programs and the button that lets time pass. */
final class PuzzleBoard extends VBox {
    private static final Move PASS_TIME = new Move.PassTime();
    private static final ProgramCard.Shortcuts LEFT_HAND =
            new ProgramCard.Shortcuts(KeyCode.A, KeyCode.S, KeyCode.D, KeyCode.F);
    private static final ProgramCard.Shortcuts RIGHT_HAND =
            new ProgramCard.Shortcuts(KeyCode.H, KeyCode.J, KeyCode.K, KeyCode.L);

    /** The code gets these shares of the pane. The story, the buttons and the verdict need the rest. */
    private static final double CODE_WIDTH_SHARE = 0.65;

    private static final double CODE_HEIGHT_SHARE = 0.38;

    /** In a cramped pane, the story stands elsewhere, and the buttons are wider. */
    private static final double CRAMPED_WIDTH_SHARE = 0.62;

    private static final double CRAMPED_HEIGHT_SHARE = 0.48;
    private static final double LETTER_EMS = 0.6;
    private static final double LINE_EMS = 1.35;

    /** A longer line wraps, so that it does not make all the others small. */
    private static final int LETTERS = 30;

    private final Texts texts = Texts.forPackageOf(PuzzleBoard.class);
    private final PuzzleViewModel model;
    private final Puzzle puzzle;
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
        getChildren().addAll(cards);
        if (puzzle.letsTimePass()) {
            time.setOnAction(_ -> model.play(PASS_TIME));
            HBox row = new HBox(12, time, timeRule);
            getChildren().add(row);
        }
    }

    /** Makes the code as large as a pane of this size allows, so that an audience can read it. */
    void fitCode(double width, double height, double smallestSize, boolean isCramped) {
        int lines = puzzle.programs().stream()
                .mapToInt(program -> program.lines().size())
                .sum();
        double codeWidth = (isCramped ? CRAMPED_WIDTH_SHARE : CODE_WIDTH_SHARE) * width;
        double codeHeight = (isCramped ? CRAMPED_HEIGHT_SHARE : CODE_HEIGHT_SHARE) * height;
        double size = Math.min(codeWidth / (LETTER_EMS * LETTERS), codeHeight / (LINE_EMS * lines));
        cards.forEach(card -> card.setCodeSize(Math.max(smallestSize, Math.floor(size))));
    }

    Puzzle puzzle() {
        return puzzle;
    }

    void refresh() {
        Game game = model.game();
        cards.forEach(ProgramCard::refresh);
        time.setText(texts.text("time.pass", Formats.duration(Duration.ofSeconds(game.secondsToPass()))));
        time.setDisable(!game.isLegal(PASS_TIME));
        timeRule.setText(texts.text(puzzle.faults().contains(Puzzle.Fault.PAUSE) ? "time.rule.pause" : "time.rule"));
    }
}
