package io.ticketing.app.ui.matrix;

import io.ticketing.app.ui.kit.Ems;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.MatrixRow;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The specification's two tables, and the causes under them; a row is a button. Lit rows have a mark, not a colour alone. */
final class MatrixGrid extends VBox {
    private static final PseudoClass LIT = PseudoClass.getPseudoClass("lit");
    private static final PseudoClass CHOSEN = PseudoClass.getPseudoClass("chosen");

    private final Texts texts = Texts.beside(MatrixGrid.class);
    private final Map<MatrixRow, Button> rows = new EnumMap<>(MatrixRow.class);
    private final Map<MatrixRow, Label> counts = new EnumMap<>(MatrixRow.class);
    private final Map<MatrixRow, Label> marks = new EnumMap<>(MatrixRow.class);

    MatrixGrid(Consumer<MatrixRow> clicked) {
        getStyleClass().add("matrix-grid");
        add("acquire", EnumSet.range(MatrixRow.A1, MatrixRow.A5), clicked);
        add("release", EnumSet.range(MatrixRow.R1, MatrixRow.R4), clicked);
        add("causes", EnumSet.range(MatrixRow.EXPIRY, MatrixRow.DISCONNECT), clicked);
    }

    private void add(String table, Set<MatrixRow> ofTable, Consumer<MatrixRow> clicked) {
        getChildren().add(Labels.of(texts.text("table." + table), "matrix-heading"));
        ofTable.forEach(row -> getChildren().add(button(row, clicked)));
    }

    private Button button(MatrixRow row, Consumer<MatrixRow> clicked) {
        Label mark = cell("", "matrix-mark", 14);
        Label count = cell("", "matrix-count", 48);
        Label does = cell(texts.text("row." + row + ".does"), "matrix-does", 120);
        HBox.setHgrow(does, Priority.ALWAYS);
        does.setMaxWidth(Double.MAX_VALUE);
        HBox line = new HBox(
                6,
                mark,
                cell(texts.text("row." + row + ".id"), "matrix-id", 60),
                cell(texts.text("row." + row + ".state"), "matrix-state", 180),
                does,
                cell(texts.text("row." + row + ".reply"), "matrix-reply", 66),
                count);
        Button button = new Button("", line);
        button.setId("row-" + row);
        button.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
        button.getStyleClass().add("matrix-row");
        button.setMaxWidth(Double.MAX_VALUE);
        Retranslation.bind(
                button.accessibleTextProperty(),
                () -> String.join(
                        ", ",
                        texts.text("row." + row + ".id"),
                        texts.text("row." + row + ".state"),
                        texts.text("row." + row + ".does")));
        Tooltip whole = new Tooltip();
        whole.textProperty().bind(button.accessibleTextProperty());
        button.setTooltip(whole);
        line.prefWidthProperty().bind(button.widthProperty().subtract(16));
        button.setOnAction(_ -> clicked.accept(row));
        rows.put(row, button);
        counts.put(row, count);
        marks.put(row, mark);
        return button;
    }

    private static Label cell(String text, String style, double width) {
        Label label = Labels.of(text, style);
        Ems.prefWidth(label, width);
        Ems.minWidth(label, style.equals("matrix-does") || style.equals("matrix-state") ? 60 : width);
        return label;
    }

    void count(MatrixRow row, long count) {
        label(row, counts).setText(count == 0 ? "" : Formats.count(count));
    }

    void clearCounts() {
        List.of(MatrixRow.values()).forEach(row -> count(row, 0));
    }

    /** Lights these rows and no others. */
    void light(Collection<MatrixRow> fired) {
        rows.forEach((row, button) -> {
            boolean lit = fired.contains(row);
            button.pseudoClassStateChanged(LIT, lit);
            label(row, marks).setText(lit ? "▶" : "");
        });
    }

    /** Marks the row that the events are filtered by; null for none. */
    void choose(@Nullable MatrixRow chosen) {
        rows.forEach((row, button) -> button.pseudoClassStateChanged(CHOSEN, row == chosen));
    }

    private static Label label(MatrixRow row, Map<MatrixRow, Label> labels) {
        return Objects.requireNonNull(labels.get(row));
    }
}
