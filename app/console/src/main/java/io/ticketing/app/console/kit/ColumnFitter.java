package io.ticketing.app.console.kit;

import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.operations.columns.Column;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.IntStream;
import javafx.scene.control.ConstrainedColumnResizeBase;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableColumnBase;
import javafx.scene.control.TableView;
import javafx.scene.control.skin.NestedTableColumnHeader;
import javafx.scene.input.MouseEvent;
import javafx.scene.shape.Rectangle;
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

    /** The padding of a title in pixels, until the style sheet's value is known. */
    private static final double TITLE_PADDING = 16;

    /** The pixels that a header needs beyond its title's label, for its border. */
    private static final double HEADER_BORDER = 2;

    private static final double SORT_ARROW = 14;

    private final TableView<?> table;
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final Set<Entry> unreportedDrags = new LinkedHashSet<>();
    private ObjDoubleConsumer<String> dragged = (_, _) -> {};
    private Font titleFont = Fonts.sans(TITLE_SIZE, false);
    private double titlePadding = TITLE_PADDING;
    private @Nullable Label anyTitle;
    private boolean isFitPending;

    /** Columns do not appear or disappear while a mouse button is down, because that would end a drag. */
    private boolean isMouseDown;

    private static final class Entry {
        final TableColumn<?, ?> column;
        final Column<?> definition;
        boolean isWanted = true;
        double contentWidth;

        /** Whether the next cell that is measured replaces {@code contentWidth}, even with a smaller value. */
        boolean isEstimate = true;

        double draggedWidth;

        Entry(TableColumn<?, ?> column, Column<?> definition) {
            this.column = column;
            this.definition = definition;
            this.contentWidth = definition.width();
        }
    }

    ColumnFitter(TableView<?> table) {
        this.table = table;
        table.getSortOrder().subscribe(this::fitLater);
        table.addEventFilter(MouseEvent.MOUSE_PRESSED, this::pressed);
        table.addEventFilter(MouseEvent.MOUSE_RELEASED, _ -> released());
        // A context menu or a dialog may take the release of the button away from the table.
        table.addEventFilter(MouseEvent.MOUSE_MOVED, _ -> released());
        table.addEventHandler(MouseEvent.MOUSE_EXITED, event -> {
            if (!event.isPrimaryButtonDown()) {
                released();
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

    /** Returns whether the user wants to see the column, but the table is too narrow for it. */
    public boolean lacksRoom(String columnId) {
        return entry(columnId).isWanted && !entry(columnId).column.isVisible();
    }

    /** Restores a width that the user chose, in pixels at the default text size. With 0, the width is automatic. */
    public void setDraggedWidth(String columnId, double width) {
        entry(columnId).draggedWidth = width;
        fitLater();
    }

    /** Sets the listener that gets a column's id and width, at the default text size, after the user has dragged it. */
    public void onDrag(ObjDoubleConsumer<String> listener) {
        dragged = listener;
    }

    /**
     * Records that a cell of the column needs this many pixels to show its whole content. Only the largest value counts,
     * so that the columns stay in place while rows scroll or change.
     */
    void need(String columnId, double pixels) {
        Entry entry = entry(columnId);
        if (entry.isEstimate || pixels / scale() > entry.contentWidth) {
            entry.isEstimate = false;
            entry.contentWidth = pixels / scale();
            fitLater();
        }
    }

    /** Lets the columns shrink to the cells that are measured from now on. Until then, they keep their widths. */
    void measureAnew() {
        entries.values().forEach(entry -> entry.isEstimate = true);
    }

    /** Follows a change of the text size. Call it after the table's layout, when the titles have their font. */
    void followTextSize() {
        if ((anyTitle == null || anyTitle.getScene() == null)
                && table.lookup(".column-header.table-column > .label") instanceof Label title) {
            anyTitle = title;
        }
        if (anyTitle == null) {
            return;
        }
        double padding = anyTitle.snappedLeftInset() + anyTitle.snappedRightInset();
        // A title has no padding until the style sheet has been applied to it.
        if (padding > 0 && (padding != titlePadding || !anyTitle.getFont().equals(titleFont))) {
            if (anyTitle.getFont().getSize() != titleFont.getSize()) {
                measureAnew();
            }
            titleFont = anyTitle.getFont();
            titlePadding = padding;
            fitLater();
        }
    }

    /**
     * Makes a double click on the edge of a title restore the automatic widths. JavaFX would measure every row of the
     * table instead, which freezes the window if there are many.
     */
    private void pressed(MouseEvent event) {
        isMouseDown = event.isPrimaryButtonDown();
        if (event.getClickCount() == 2
                && event.getTarget() instanceof Rectangle edge
                && edge.getParent() instanceof NestedTableColumnHeader) {
            event.consume();
            resetWidths();
        }
    }

    private void released() {
        if (isMouseDown) {
            isMouseDown = false;
            reportDrags();
            fitLater();
        }
    }

    /** Makes all widths automatic again, and reports a width of 0 for each column that the user had dragged. */
    public void resetWidths() {
        entries.values().stream().filter(entry -> entry.draggedWidth > 0).forEach(entry -> choose(entry, 0));
        reportDrags();
        fitLater();
    }

    @Override
    public Boolean call(TableView.ResizeFeatures resize) {
        if (resize.getColumn() != null) {
            return drag(resize);
        }
        if (!applyWidths(resize, false)) {
            fitLater();
        }
        return true;
    }

    /**
     * Moves the right edge of a column or a group, and returns whether it has moved. The columns to its left keep their
     * widths from now on, or else they would take up the change and the edge would not follow the pointer.
     */
    private boolean drag(TableView.ResizeFeatures resize) {
        List<Entry> upToEdge = shownUpTo(resize.getColumn());
        if (upToEdge.isEmpty()) {
            return false;
        }
        Entry moved = upToEdge.getLast();
        double before = moved.column.getWidth();
        upToEdge.forEach(entry -> choose(entry, entry.column.getWidth()));
        choose(moved, Math.max(1, before + resize.getDelta()));
        applyWidths(resize, false);
        choose(moved, moved.column.getWidth());
        if (!isMouseDown) {
            reportDrags();
            fitLater();
        }
        return moved.column.getWidth() != before;
    }

    /** Returns the visible columns from the first one to the given column, or to the last column of a given group. */
    private List<Entry> shownUpTo(TableColumnBase<?, ?> last) {
        return entries.values().stream().filter(entry -> entry.column.isVisible()).toList().reversed().stream()
                .dropWhile(entry -> !last.equals(entry.column) && !last.equals(entry.column.getParentColumn()))
                .toList()
                .reversed();
    }

    private void choose(Entry entry, double pixels) {
        entry.draggedWidth = pixels / scale();
        unreportedDrags.add(entry);
    }

    private void reportDrags() {
        unreportedDrags.forEach(entry -> dragged.accept(entry.definition.id(), entry.draggedWidth));
        unreportedDrags.clear();
    }

    /** Defers the work, because columns must not appear or disappear in the middle of the table's layout. */
    private void fitLater() {
        if (!isFitPending) {
            isFitPending = true;
            FxBridge.later(() -> {
                applyWidths(new TableView.ResizeFeatures<>(table, null, 0.0), !isMouseDown);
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
        Map<Entry, Double> widths = share(resize.getContentWidth());
        widths.forEach((entry, width) -> resize.setColumnWidth(entry.column, width));
        if (mayShowAndHide) {
            // Groups come first, because a group passes a change of its visibility on to all its columns.
            table.getColumns().stream()
                    .filter(group -> !group.getColumns().isEmpty())
                    .forEach(group -> group.setVisible(countIn(group, widths.keySet()) > 0));
            entries.values().forEach(entry -> entry.column.setVisible(widths.containsKey(entry)));
        }
        return entries.values().stream().allMatch(entry -> entry.column.isVisible() == widths.containsKey(entry));
    }

    /**
     * Returns the widths of the columns that fit. It shares the width again after hiding columns, because the rest of a
     * group must then be wide enough for the group's title.
     */
    private Map<Entry, Double> share(double available) {
        List<Entry> shown = entries.values().stream()
                .filter(entry -> entry.isWanted && (!isMouseDown || entry.column.isVisible()))
                .toList();
        while (true) {
            List<Entry> candidates = shown;
            double[] widths = ColumnWidths.share(
                    candidates.stream().map(entry -> demand(entry, candidates)).toList(), available);
            Map<Entry, Double> fitting = new LinkedHashMap<>();
            IntStream.range(0, widths.length)
                    .filter(index -> widths[index] > 0)
                    .forEach(index -> fitting.put(candidates.get(index), widths[index]));
            if (fitting.size() == candidates.size()) {
                return fitting;
            }
            shown = List.copyOf(fitting.keySet());
        }
    }

    private ColumnWidths.Demand demand(Entry entry, List<Entry> shown) {
        // A group's title counts in equal parts for the columns under it.
        double groupTitle = entry.column.getParentColumn() instanceof TableColumn<?, ?> group
                ? titleWidth(group) / countIn(group, shown)
                : 0;
        return new ColumnWidths.Demand(
                entry.definition.priority(),
                entry.definition.overrun() != Column.Overrun.NEVER_CUT,
                Math.ceil(Math.max(titleWidth(entry.column), groupTitle)),
                pixels(entry.contentWidth),
                pixels(entry.definition.width()),
                pixels(entry.draggedWidth));
    }

    private static long countIn(TableColumn<?, ?> group, Collection<Entry> shown) {
        return shown.stream()
                .filter(entry -> group.equals(entry.column.getParentColumn()))
                .count();
    }

    private double titleWidth(TableColumn<?, ?> column) {
        return Fonts.width(column.getText(), titleFont)
                + (column.getGraphic() == null ? 0 : column.getGraphic().prefWidth(-1))
                + titlePadding
                + scale() * (HEADER_BORDER + (table.getSortOrder().contains(column) ? SORT_ARROW : 0));
    }

    private double pixels(double atDefaultSize) {
        return Math.rint(atDefaultSize * scale());
    }

    private double scale() {
        return titleFont.getSize() / TITLE_SIZE;
    }

    private Entry entry(String columnId) {
        return Objects.requireNonNull(entries.get(columnId), columnId);
    }
}
