package io.ticketing.app.ui.kit;

import io.ticketing.app.fx.FxBridge;
import io.ticketing.app.table.Column;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ObjDoubleConsumer;
import javafx.scene.control.ConstrainedColumnResizeBase;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.text.Font;
import javafx.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * The resize policy of every table. It learns from the cells how much width each column needs, and applies the widths
 * that {@link ColumnWidths} computes. It stores widths as they would be at the default text size. Use it only on the
 * JavaFX thread.
 */
@SuppressWarnings("rawtypes") // TableView declares its policy with the raw type.
public final class ColumnFitter extends ConstrainedColumnResizeBase
        implements Callback<TableView.ResizeFeatures, Boolean> {
    /** The size of a column's title in the style sheet, in pixels. */
    private static final double TITLE_SIZE = 12;

    private static final double TITLE_PADDING = 18;
    private static final double SORT_ARROW = 14;

    private final TableView<?> table;
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private ObjDoubleConsumer<String> dragged = (_, _) -> {};
    private Font titleFont = Fonts.sans(TITLE_SIZE, false);
    private @Nullable Label anyTitle;
    private boolean isFitPending;

    private static final class Entry {
        final TableColumn<?, ?> column;
        final Column<?> definition;
        boolean isWanted = true;
        double contentWidth;
        double draggedWidth;

        Entry(TableColumn<?, ?> column, Column<?> definition) {
            this.column = column;
            this.definition = definition;
        }
    }

    ColumnFitter(TableView<?> table) {
        this.table = table;
        table.getSortOrder().subscribe(this::fitLater);
        // A table is emptied when the server changes, and the next server may have shorter tokens.
        table.getItems().subscribe(() -> {
            if (table.getItems().isEmpty()) {
                entries.values().forEach(entry -> entry.contentWidth = 0);
            }
        });
    }

    void add(TableColumn<?, ?> column, Column<?> definition) {
        // JavaFX would resize a column of the default width to its content, which would look like a drag.
        column.setPrefWidth(1);
        column.setMinWidth(0);
        column.setReorderable(false);
        column.textProperty().subscribe(this::fitLater);
        entries.put(definition.id(), new Entry(column, definition));
    }

    /** Sets whether the user wants to see the column. A wanted column is still hidden while there is no room for it. */
    public void setWanted(String columnId, boolean isWanted) {
        entry(columnId).isWanted = isWanted;
        fitLater();
    }

    /** Restores a width that the user chose, in pixels at the default text size. With 0, the width is automatic. */
    public void setDraggedWidth(String columnId, double width) {
        entry(columnId).draggedWidth = width;
        fitLater();
    }

    /** Sets the listener that gets a column's id and width, at the default text size, when the user drags it. */
    public void onDrag(ObjDoubleConsumer<String> listener) {
        dragged = listener;
    }

    /** Records that a cell of the column needs this many pixels to show its whole content. */
    void need(String columnId, double pixels) {
        Entry entry = entry(columnId);
        if (pixels / scale() > entry.contentWidth) {
            entry.contentWidth = pixels / scale();
            fitLater();
        }
    }

    /** Follows a change of the text size. Call it after the table's layout, when the titles have their font. */
    void followTextSize() {
        if ((anyTitle == null || anyTitle.getScene() == null)
                && table.lookup(".column-header.table-column > .label") instanceof Label title) {
            anyTitle = title;
        }
        if (anyTitle != null && !anyTitle.getFont().equals(titleFont)) {
            titleFont = anyTitle.getFont();
            fitLater();
        }
    }

    @Override
    public Boolean call(TableView.ResizeFeatures resize) {
        if (resize.getColumn() != null && entries.get(resize.getColumn().getId()) instanceof Entry entry) {
            entry.draggedWidth = Math.max(1, resize.getColumn().getWidth() + resize.getDelta()) / scale();
            dragged.accept(entry.definition.id(), entry.draggedWidth);
        }
        if (!applyWidths(resize, false)) {
            fitLater();
        }
        return true;
    }

    /** Defers the work, because columns must not appear or disappear in the middle of the table's layout. */
    private void fitLater() {
        if (!isFitPending) {
            isFitPending = true;
            FxBridge.later(() -> {
                applyWidths(new TableView.ResizeFeatures<>(table, null, 0.0), true);
                isFitPending = false;
            });
        }
    }

    /** Sets the widths, and returns whether exactly those columns are visible that should be. */
    @SuppressWarnings("unchecked") // The columns belong to the table that is resized.
    private boolean applyWidths(TableView.ResizeFeatures resize, boolean mayShowAndHide) {
        if (resize.getContentWidth() <= 0) {
            return true;
        }
        List<Entry> wanted =
                entries.values().stream().filter(entry -> entry.isWanted).toList();
        double[] widths = ColumnWidths.share(wanted.stream().map(this::demand).toList(), resize.getContentWidth());
        boolean isComplete = true;
        for (Entry entry : entries.values()) {
            double width = entry.isWanted ? widths[wanted.indexOf(entry)] : 0;
            if (width > 0) {
                resize.setColumnWidth(entry.column, width);
            }
            if (mayShowAndHide) {
                entry.column.setVisible(width > 0);
            }
            isComplete &= entry.column.isVisible() == width > 0;
        }
        return isComplete;
    }

    private ColumnWidths.Demand demand(Entry entry) {
        boolean isDragged = entry.draggedWidth > 0;
        return new ColumnWidths.Demand(
                entry.definition.priority(),
                entry.definition.overrun() != Column.Overrun.NEVER_CUT,
                Math.ceil(titleWidth(entry.column)),
                Math.ceil(entry.contentWidth * scale()),
                Math.ceil((isDragged ? entry.draggedWidth : entry.definition.width()) * scale()),
                isDragged);
    }

    /** Returns the width that the column's title needs. A group's title counts in equal parts for its columns. */
    private double titleWidth(TableColumn<?, ?> column) {
        double own = Fonts.width(column.getText(), titleFont)
                + (column.getGraphic() == null ? 0 : column.getGraphic().prefWidth(-1))
                + scale() * (TITLE_PADDING + (table.getSortOrder().contains(column) ? SORT_ARROW : 0));
        return column.getParentColumn() instanceof TableColumn<?, ?> group
                ? Math.max(own, titleWidth(group) / group.getColumns().size())
                : own;
    }

    private double scale() {
        return titleFont.getSize() / TITLE_SIZE;
    }

    private Entry entry(String columnId) {
        return Objects.requireNonNull(entries.get(columnId), columnId);
    }
}
