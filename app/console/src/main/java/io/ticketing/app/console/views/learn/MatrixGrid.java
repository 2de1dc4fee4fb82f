package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.console.views.learn.stage.Room;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/**
 * Shows the rules of the specification as buttons: the table for acquires, the table for releases, and below them other
 * causes such as an expiry. A highlighted rule also gets a mark, so that color is not the only cue.
 */
final class MatrixGrid extends VBox {
    private static final PseudoClass LIT = PseudoClass.getPseudoClass("lit");
    private static final PseudoClass CHOSEN = PseudoClass.getPseudoClass("chosen");

    private final Texts texts = Texts.forPackageOf(MatrixGrid.class);
    private final Map<MatrixRow, Button> rows = new EnumMap<>(MatrixRow.class);
    private final Map<MatrixRow, Label> counts = new EnumMap<>(MatrixRow.class);
    private final Map<MatrixRow, Label> marks = new EnumMap<>(MatrixRow.class);
    private final List<Node> foldedAway = new ArrayList<>();
    private final Optional<Consumer<MatrixRow>> play;

    MatrixGrid(Consumer<MatrixRow> clicked) {
        this(clicked, Optional.empty());
    }

    /** Creates the grid. If {@code play} is present, each rule also gets a button that provokes it. */
    MatrixGrid(Consumer<MatrixRow> clicked, Optional<Consumer<MatrixRow>> play) {
        this.play = play;
        getStyleClass().add("matrix-grid");
        add("acquire", EnumSet.range(MatrixRow.A1, MatrixRow.A5), clicked);
        add("release", EnumSet.range(MatrixRow.R1, MatrixRow.R4), clicked);
        add("causes", EnumSet.range(MatrixRow.EXPIRY, MatrixRow.DISCONNECT), clicked);
    }

    private void add(String table, Set<MatrixRow> ofTable, Consumer<MatrixRow> clicked) {
        Label heading = Labels.uncut(texts.text("table." + table), "matrix-heading");
        foldable(heading);
        getChildren().add(heading);
        for (MatrixRow row : ofTable) {
            Button rule = button(row, clicked);
            HBox.setHgrow(rule, Priority.ALWAYS);
            HBox line = Panes.row(2, rule);
            if (row == MatrixRow.R1 || row == MatrixRow.EXPIRY) {
                line.getStyleClass().add("matrix-first");
            }
            play.ifPresent(action -> line.getChildren().add(playButton(row, action)));
            getChildren().add(line);
        }
    }

    private Button playButton(MatrixRow row, Consumer<MatrixRow> action) {
        Button button =
                TypingGuard.protect(Buttons.icon("play-" + row, "", MaterialDesignP.PLAY, () -> action.accept(row)));
        button.getStyleClass().add("matrix-play");
        button.setMaxHeight(Double.MAX_VALUE);
        Retranslation.bind(button.accessibleTextProperty(), () -> texts.text("play", texts.text("row." + row + ".id")));
        button.getTooltip().textProperty().bind(button.accessibleTextProperty());
        return button;
    }

    private Button button(MatrixRow row, Consumer<MatrixRow> clicked) {
        Label mark = Labels.uncut("", "matrix-mark");
        Label count = Labels.uncut("", "matrix-count");
        HBox effect = new HBox(
                6,
                wrappingLabel(row, ".does", "matrix-does"),
                Labels.uncut(texts.text("row." + row + ".reply"), "matrix-reply"));
        foldable(effect);
        VBox line = new VBox(
                new HBox(
                        6,
                        Labels.uncut(texts.text("row." + row + ".id"), "matrix-id"),
                        wrappingLabel(row, ".state", "matrix-state"),
                        mark,
                        count),
                effect);
        line.getStyleClass().add("matrix-line");
        Button button = new WrappingButton(line);
        button.setId("row-" + row);

        button.getStyleClass().add("matrix-row");
        Retranslation.bind(
                button.accessibleTextProperty(),
                () -> String.join(
                        ", ",
                        texts.text("row." + row + ".id"),
                        texts.text("row." + row + ".state"),
                        texts.text("row." + row + ".does")));
        button.setOnAction(_ -> clicked.accept(row));
        rows.put(row, button);
        counts.put(row, count);
        marks.put(row, mark);
        return button;
    }

    private Label wrappingLabel(MatrixRow row, String part, String style) {
        Label label = Labels.paragraph(texts.text("row." + row + part), style);
        HBox.setHgrow(label, Priority.ALWAYS);
        return label;
    }

    private void foldable(Node part) {
        part.managedProperty().bind(part.visibleProperty());
        foldedAway.add(part);
    }

    /** Folds each rule to its first line, so that no rule lights up out of sight. */
    void fold(boolean isFolded) {
        pseudoClassStateChanged(Room.CRAMPED, isFolded);
        foldedAway.forEach(part -> part.setVisible(!isFolded));
    }

    void count(MatrixRow row, long count) {
        label(row, counts).setText(count == 0 ? "" : texts.text("count", Formats.count(count)));
    }

    /** Highlights these rules of the specification and no others. */
    void highlight(Collection<MatrixRow> fired) {
        rows.forEach((row, button) -> {
            boolean lit = fired.contains(row);
            button.pseudoClassStateChanged(LIT, lit);
            label(row, marks).setText(lit ? "→" : "");
        });
    }

    /** Marks the rule of the specification that is explained, or none if {@code chosen} is null. */
    void choose(@Nullable MatrixRow chosen) {
        rows.forEach((row, button) -> button.pseudoClassStateChanged(CHOSEN, row == chosen));
    }

    private static Label label(MatrixRow row, Map<MatrixRow, Label> labels) {
        return Objects.requireNonNull(labels.get(row));
    }
}
