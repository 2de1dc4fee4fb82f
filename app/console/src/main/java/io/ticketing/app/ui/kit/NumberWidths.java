package io.ticketing.app.ui.kit;

import io.ticketing.app.fx.FxBridge;
import java.util.Objects;
import javafx.beans.binding.Bindings;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.layout.Region;
import javafx.scene.text.Font;
import javafx.scene.text.Text;
import javafx.util.Callback;

/**
 * Widens columns and fields to fit fencing tokens and Raft terms. These numbers have 1 to 20 digits and differ in the
 * last digits, which a fixed width would cut off. Use this class only on the JavaFX thread.
 */
public final class NumberWidths {
    private static final int MAX_DIGITS = 20;
    private static final Object MIN_WIDTH = new Object();
    /** The allowance for rounding and for a field's caret. */
    private static final double SPARE_PIXELS = 3;

    private NumberWidths() {}

    /**
     * Keeps the column as wide as the longest text that it has shown since the table was last empty, which happens on a
     * change of server. The table's items and the column's cell factory must already be set.
     */
    static <R, V> void fit(TableView<R> table, TableColumn<R, V> column) {
        Callback<TableColumn<R, V>, TableCell<R, V>> cells = column.getCellFactory();
        column.setCellFactory(_ -> watched(cells.call(column), column));
        setBaseMinWidth(column, column.getMinWidth());
        table.getItems().subscribe(() -> {
            if (table.getItems().isEmpty() && isFitted(column)) {
                column.setMinWidth((double) column.getProperties().getOrDefault(MIN_WIDTH, 0.0));
                table.resizeColumn(column, column.getPrefWidth() - column.getWidth());
            }
        });
    }

    /** Sets the column's minimum width, in pixels, for when no number needs more. */
    static void setBaseMinWidth(TableColumn<?, ?> column, double width) {
        column.getProperties().put(MIN_WIDTH, width);
        column.setMinWidth(width);
    }

    /** Keeps the field as wide as the number in it. */
    public static void fit(TextField field) {
        field.minWidthProperty()
                .bind(Bindings.createDoubleBinding(
                        () -> width("0".repeat(Math.min(field.getLength(), MAX_DIGITS)), field.getFont(), field),
                        field.lengthProperty(),
                        field.fontProperty(),
                        field.insetsProperty()));
    }

    /** Returns whether the column's width was fitted to the numbers in it, and not set by the operator. */
    public static boolean isFitted(TableColumn<?, ?> column) {
        return column.getWidth() <= column.getMinWidth();
    }

    private static <R, V> TableCell<R, V> watched(TableCell<R, V> cell, TableColumn<R, V> column) {
        Labeled number = cell instanceof LiveCell<?> live ? live.measured() : cell;
        // Defer this, because cells are filled during the table's layout pass, which would miss a new width.
        Runnable widen = () -> FxBridge.later(() -> {
            double needed = width(Objects.toString(number.getText(), ""), number.getFont(), cell);
            if (needed > column.getMinWidth()) {
                column.setMinWidth(needed);
                shareWidth(column.getTableView());
            }
        });
        // All digits have the same width, so measure only when the length changes. That keeps a busy table cheap.
        number.textProperty().map(String::length).addListener((_, _, _) -> widen.run());
        number.fontProperty().addListener((_, _, _) -> widen.run());
        return cell;
    }

    /**
     * Runs the resize policy. A table that does not scroll horizontally takes the space from its other columns only
     * when asked to.
     */
    private static void shareWidth(TableView<?> table) {
        table.getColumnResizePolicy().call(new TableView.ResizeFeatures<>(table, null, 0.0));
    }

    private static double width(String text, Font font, Region around) {
        Text measured = new Text(text);
        measured.setFont(font);
        return Math.ceil(measured.getLayoutBounds().getWidth())
                + around.snappedLeftInset()
                + around.snappedRightInset()
                + SPARE_PIXELS;
    }
}
