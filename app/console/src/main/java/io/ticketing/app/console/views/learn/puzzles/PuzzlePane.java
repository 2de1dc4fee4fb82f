package io.ticketing.app.console.views.learn.puzzles;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.FileDialog;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.kit.keyboard.Shortcut;
import io.ticketing.app.console.views.learn.stage.FoldButton;
import io.ticketing.app.console.views.learn.stage.Room;
import io.ticketing.app.console.views.learn.stage.SequencePane;
import io.ticketing.app.console.views.learn.stage.StagePane;
import io.ticketing.app.learn.puzzles.Game;
import io.ticketing.app.learn.puzzles.PuzzleFiles;
import io.ticketing.app.learn.stage.TransitionPlayer;
import io.ticketing.app.operations.platform.words.Texts;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import javafx.beans.binding.BooleanBinding;
import javafx.css.PseudoClass;
import javafx.event.EventHandler;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;

/** The Puzzles tab: the programs on the left, and what they cause on the right. Use it only on the JavaFX thread. */
public final class PuzzlePane extends BorderPane implements View {
    /** Caps the time between two ticks, so that the time in which nothing moved does not count. */
    private static final long MAX_TICK_NANOS = 100_000_000L;

    private static final int MAX_PROBLEMS = 4;

    /** Fits a program beside its buttons. It does not grow with the text, which would push the stage out. */
    private static final double MIN_BOARD_WIDTH = 564;

    /** From this width on, the story and the buttons get larger text, as the stage beside them does. */
    private static final double WIDE_EMS = 128;

    private final Texts texts = Texts.forPackageOf(PuzzlePane.class);
    private final StagePane stage = new StagePane();
    private final SequencePane sequence = new SequencePane();
    private final Label problems = Labels.note("puzzle-problems", "problem", "puzzle-note");
    private final Label hint = Labels.note("puzzle-hint-text", "puzzle-text", "puzzle-note");
    private final Label title = Labels.note("puzzle-title", "puzzle-title");
    private final Label explanation = Labels.note("puzzle-story", "puzzle-text");
    private final VBox story = new VBox(title, explanation);
    private final VBox left = new VBox();
    private final VBox belowStage = new VBox();
    private final ScrollPane storyScroll = Panes.scrolling(belowStage);
    private final SplitPane right = Panes.split(0.6, stage, new StackPane(sequence, storyScroll));
    private final SplitPane sides;
    private final BooleanBinding isCramped;
    private final FoldButton unfold;
    private final PuzzleViewModel model;
    private final TransitionPlayer player;
    private final PuzzleMenu menu;
    private final VerdictPane verdict;
    private final ScrollPane boardScroll;
    private final Button undo;
    private final Button hintButton;
    private PuzzleBoard board;
    private int shownMoves;
    private long lastTickNanos;

    /**
     * Creates the tab, which starts with the first puzzle.
     *
     * @param fx runs tasks on the JavaFX thread
     */
    public PuzzlePane(Executor fx, BooleanSupplier isMotionReduced) {
        // A search can take many seconds, for which it must not hold up the console's shared worker.
        Executor worker = task -> Thread.ofPlatform().daemon().name("puzzle").start(task);
        model = new PuzzleViewModel(PuzzleFiles.all(), worker, fx, this::refresh);
        player = new TransitionPlayer(isMotionReduced, model.game().start());
        menu = new PuzzleMenu(model);
        verdict = new VerdictPane(model);
        board = new PuzzleBoard(model);
        left.getChildren().add(board);
        boardScroll = Panes.scrolling(left);
        sides = new SplitPane(boardScroll, right);
        undo = new KeyButton("puzzle-undo", KeyCode.U, texts.text("undo"), model::undo);
        hintButton =
                Buttons.of("puzzle-hint", texts.text("hint"), MaterialDesignL.LIGHTBULB_OUTLINE, model::toggleHint);
        isCramped = Room.isCramped(this, undo);
        unfold = new FoldButton("puzzle-sequence", texts.text("sequence"), isCramped);
        layOut();
        listenForKeys();
        Inputs.acceptFiles(this, files -> files.forEach(this::open));
        Retranslation.onLanguageChange(this, model::translate);
        refresh();
    }

    private void layOut() {
        setId("puzzles");
        setMinSize(0, 0);
        hint.setGraphic(Icons.of(MaterialDesignL.LIGHTBULB_OUTLINE));
        hint.visibleProperty().bind(hint.textProperty().isNotEmpty());
        boardScroll.setMinWidth(MIN_BOARD_WIDTH);
        List.of(widthProperty(), heightProperty(), boardScroll.widthProperty())
                .forEach(size -> size.addListener(_ -> fitTextSize()));
        undo.fontProperty().addListener(_ -> fitTextSize());
        story.getStyleClass().add("puzzle-story");
        storyScroll.setMinSize(0, 0);
        storyScroll
                .visibleProperty()
                .bind(isCramped.and(unfold.selectedProperty().not()));
        sequence.visibleProperty().bind(storyScroll.visibleProperty().not());
        isCramped.subscribe(this::arrange);
        sides.setMinSize(0, 0);
        setTop(new VBox(toolbar(), problems));
        setCenter(sides);
        setBottom(new VBox(hint, verdict));
    }

    /** In a cramped pane, the story takes the place of the sequence diagram, so that both programs stay in sight. */
    private void arrange(boolean cramped) {
        pseudoClassStateChanged(Room.CRAMPED, cramped);
        (cramped ? belowStage : left).getChildren().addFirst(story);
        sides.setDividerPositions(cramped ? 0.54 : 0.5);
        right.setDividerPositions(cramped ? 0.74 : 0.6);
        fitTextSize();
    }

    private void fitTextSize() {
        pseudoClassStateChanged(
                PseudoClass.getPseudoClass("wide"),
                getWidth() >= WIDE_EMS * undo.getFont().getSize());
        // The height of the whole pane counts, so that a hint or a verdict does not move the buttons.
        board.fitCode(boardScroll.getWidth(), getHeight(), undo.getFont().getSize(), isCramped.get());
    }

    private Toolbar toolbar() {
        return new Toolbar(
                menu,
                Buttons.icon("puzzle-open", texts.text("open"), MaterialDesignF.FOLDER_OPEN_OUTLINE, this::chooseFile),
                undo,
                new KeyButton("puzzle-restart", KeyCode.R, texts.text("restart"), model::restart),
                Panes.spacer(),
                unfold,
                hintButton,
                Buttons.of("puzzle-solution", texts.text("solution"), model::showSolution));
    }

    /** Listens on the scene, because the focus stays on the button that has opened this tab. */
    private void listenForKeys() {
        EventHandler<KeyEvent> keys = this::press;
        sceneProperty().addListener((_, before, now) -> {
            if (before != null) {
                before.removeEventFilter(KeyEvent.KEY_PRESSED, keys);
            }
            if (now != null) {
                now.addEventFilter(KeyEvent.KEY_PRESSED, keys);
            }
        });
    }

    private void press(KeyEvent event) {
        if (Shortcut.isPlain(event) && !(event.getTarget() instanceof TextInputControl)) {
            KeyButton.find(this, event.getCode()).ifPresent(button -> {
                button.fire();
                event.consume();
            });
        }
    }

    private void chooseFile() {
        new FileDialog(getScene().getWindow())
                .offering(texts.text("files"), "*.yaml", "*.yml")
                .askToOpen()
                .ifPresent(this::open);
    }

    /** Reads a puzzle in the background, and then shows it or its errors. */
    public void open(Path file) {
        model.open(file);
    }

    private void refresh() {
        Game game = model.game();
        if (!board.puzzle().equals(game.puzzle())) {
            left.getChildren().remove(board);
            board = new PuzzleBoard(model);
            left.getChildren().add(board);
            boardScroll.setVvalue(0);
            storyScroll.setVvalue(0);
            fitTextSize();
        }
        title.setText(PuzzleFormatter.translate(game.puzzle().title()));
        explanation.setText(PuzzleFormatter.translate(game.puzzle().explanation()));
        board.refresh();
        menu.refresh();
        verdict.refresh();
        undo.setDisable(game.moves().isEmpty());
        hintButton.setDisable(game.puzzle().hint().isEmpty());
        boolean showsHint = model.showsHint() && game.outcome() != Game.Outcome.WON;
        hint.setText(showsHint ? PuzzleFormatter.translate(game.puzzle().hint()) : "");
        problems.setText(model.problems().stream()
                .limit(MAX_PROBLEMS)
                .map(problem -> problem.location() + ": " + Texts.localized(problem.problem()))
                .collect(Collectors.joining("\n")));
        showMoves(game);
    }

    private void showMoves(Game game) {
        if (game.moves().size() > shownMoves) {
            player.play(game.start(), game.transitions());
        } else {
            player.show(game.start(), game.transitions());
        }
        shownMoves = game.moves().size();
        draw();
    }

    @Override
    public void tick(long nowNanos) {
        player.elapse(Math.clamp(nowNanos - lastTickNanos, 0, MAX_TICK_NANOS));
        lastTickNanos = nowNanos;
        draw();
    }

    private void draw() {
        stage.show(player.playhead());
        sequence.show(player.playhead());
    }
}
