package io.ticketing.app.ui.kit;

import io.ticketing.app.names.NameTable;
import io.ticketing.app.names.Names;
import io.ticketing.app.table.Column;
import io.ticketing.app.table.Columns;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.ObservableList;
import javafx.css.PseudoClass;
import javafx.scene.Parent;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;

/**
 * Shows {@link Columns}. Only the cells on the screen are filled, and again at each {@link #render}, so the number of rows costs
 * nothing. It is set up before it is shown. On the JavaFX thread.
 *
 * @param <R> its items
 */
public class LiveTable<R> extends TableView<R> {
    private static final PseudoClass STALE = PseudoClass.getPseudoClass("stale");

    /** Weak, since a table that is refreshed makes new cells and rows and says nothing to the old ones. */
    private final Set<LiveCell<R>> cells = Collections.newSetFromMap(new WeakHashMap<>());

    private final Set<TableRow<R>> rows = Collections.newSetFromMap(new WeakHashMap<>());
    private final List<TableColumn<R, R>> leaves = new ArrayList<>();
    private final Map<String, Function<LiveCell<R>, LiveCell.Renderer<R>>> renderers = new HashMap<>();
    private final Map<String, BiConsumer<LiveCell<R>, R>> decorations = new HashMap<>();
    private final Map<PseudoClass, Predicate<R>> rowStates = new HashMap<>();
    private final LongSupplier nanoTime;
    private Consumer<R> open = _ -> {};
    private Runnable touched = () -> {};

    /** Of items that do not change, neither with the time. */
    public LiveTable(String id, Columns<R> columns, ObservableList<R> items) {
        this(id, columns, items, Function.identity(), () -> 0);
    }

    /**
     * @param id also its style class, which says how high a row is
     * @param value what an item stands for at the moment
     * @param nanoTime the clock of what is rendered between two pulses
     */
    @SuppressWarnings("this-escape") // Calls nothing that a subclass overrides.
    public <V> LiveTable(
            String id, Columns<V> columns, ObservableList<R> items, Function<R, V> value, LongSupplier nanoTime) {
        super(items);
        this.nanoTime = nanoTime;
        setId(id);
        getStyleClass().addAll(id, "dense");
        setRowFactory(_ -> row());
        // Names may have changed while it was hidden.
        sceneProperty().addListener((_, _, _) -> render(nanoTime.getAsLong()));
        Map<String, TableColumn<R, R>> groups = new HashMap<>();
        for (Column<V> column : columns.onScreen()) {
            List<TableColumn<R, ?>> parent = column.group().isEmpty()
                    ? getColumns()
                    : groups.computeIfAbsent(column.group(), group -> group(columns.title(group)))
                            .getColumns();
            parent.add(leaf(column, columns.title(column.id()), value));
        }
    }

    /** Every table under this root of a scene shows these names beside keys and addresses. */
    public static void nameWithin(Parent root, Names names) {
        root.getProperties().put(Names.class, names);
    }

    /** Those of the window that it is in. */
    protected final Names names() {
        return getScene() != null && getScene().getRoot().getProperties().get(Names.class) instanceof Names names
                ? names
                : NameTable.EMPTY;
    }

    private TableColumn<R, R> group(String title) {
        TableColumn<R, R> group = new TableColumn<>(title);
        getColumns().add(group);
        return group;
    }

    private <V> TableColumn<R, R> leaf(Column<V> column, String title, Function<R, V> value) {
        TableColumn<R, R> leaf = new TableColumn<>(title);
        leaf.setId(column.id());
        leaf.setPrefWidth(column.width());
        leaf.setSortable(false);
        leaf.setComparator(Comparator.comparing(value, column.order(true, 0)));
        leaf.setCellValueFactory(features -> new ReadOnlyObjectWrapper<>(features.getValue()));
        leaf.setCellFactory(_ -> cell(column, value));
        if (column.isNeverCut()) {
            WholeNumbers.fit(this, leaf);
        }
        leaves.add(leaf);
        return leaf;
    }

    private <V> LiveCell<R> cell(Column<V> column, Function<R, V> value) {
        LiveCell<R> cell = new LiveCell<>(nanoTime);
        cell.getStyleClass().addAll(column.styles());
        var own = renderers.get(column.id());
        LiveCell.Renderer<R> content = own != null
                ? own.apply(cell)
                : (row, nowNanos) -> cell.setText(column.text(value.apply(row), nowNanos, names()));
        BiConsumer<LiveCell<R>, R> decoration = decorations.getOrDefault(column.id(), (_, _) -> {});
        cell.renderWith((row, nowNanos) -> {
            content.render(row, nowNanos);
            decoration.accept(cell, row);
            V now = value.apply(row);
            column.hint().ifPresent(hint -> cell.hint(now, () -> hint.apply(now)));
        });
        cells.add(cell);
        return cell;
    }

    private TableRow<R> row() {
        TableRow<R> row = new TableRow<>();
        row.itemProperty().addListener((_, _, _) -> showStates(row));
        row.setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY && row.getItem() != null) {
                open.accept(row.getItem());
            }
        });
        rows.add(row);
        return row;
    }

    private void showStates(TableRow<R> row) {
        R item = row.getItem();
        rowStates.forEach((state, holds) -> row.pseudoClassStateChanged(state, item != null && holds.test(item)));
    }

    /** Adds something to the text of a column's cells, such as an icon. */
    public final void decorate(String columnId, BiConsumer<LiveCell<R>, R> decoration) {
        decorations.put(columnId, decoration);
    }

    /** Fills a column's cells with something else than its text; asked once for each cell. */
    public final void draw(String columnId, Function<LiveCell<R>, LiveCell.Renderer<R>> renderer) {
        renderers.put(columnId, renderer);
    }

    /** Rows have this pseudo class while that holds. */
    public final void rowState(String pseudoClass, Predicate<R> holds) {
        rowStates.put(PseudoClass.getPseudoClass(pseudoClass), holds);
    }

    /** The columns share the table's width, each down to this share of its own, and only then scroll sideways. */
    public final void fillWidth(double leastShare) {
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        for (TableColumn<R, R> leaf : leaves) {
            WholeNumbers.setLeastWidth(leaf, leaf.getPrefWidth() * leastShare);
            leaf.setReorderable(false);
            leaf.minWidthProperty().addListener((_, _, _) -> shareOrScroll());
        }
        widthProperty().addListener((_, _, _) -> shareOrScroll());
    }

    private void shareOrScroll() {
        double least = getVisibleLeafColumns().stream()
                .mapToDouble(TableColumn::getMinWidth)
                .sum();
        setColumnResizePolicy(
                getWidth() > 0 && getWidth() < least
                        ? UNCONSTRAINED_RESIZE_POLICY
                        : CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
    }

    /** A click on a title sorts the items; for a few that do not change. */
    public final void sortInPlace() {
        leaves.forEach(leaf -> leaf.setSortable(true));
    }

    /** A click on a title tells the model the column's id and whether to ascend; with none chosen, the usual ones. */
    public final void sortBy(BiConsumer<String, Boolean> model, String usualId, boolean usuallyAscending) {
        sortInPlace();
        setSortPolicy(_ -> {
            if (getSortOrder().isEmpty()) {
                model.accept(usualId, usuallyAscending);
            } else {
                TableColumn<R, ?> first = getSortOrder().getFirst();
                model.accept(first.getId(), first.getSortType() == TableColumn.SortType.ASCENDING);
            }
            return true;
        });
    }

    /** What a click on a row does, and Enter. */
    public final void onOpen(Consumer<R> action) {
        open = action;
        addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            R chosen = getSelectionModel().getSelectedItem();
            if (event.getCode() == KeyCode.ENTER && chosen != null) {
                action.accept(chosen);
                event.consume();
            }
        });
    }

    /** Told while somebody points, types or reads a hint in the table, so that its rows can keep their places. */
    public final void onTouch(Runnable action) {
        touched = action;
        addEventFilter(KeyEvent.KEY_PRESSED, _ -> action.run());
        addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> action.run());
        addEventFilter(MouseEvent.MOUSE_MOVED, _ -> action.run());
    }

    /** Greys rows that are not of now. */
    public final void setStale(boolean isStale) {
        pseudoClassStateChanged(STALE, isStale);
    }

    /** Has every cell on the screen read its row again. */
    public final void render(long nowNanos) {
        for (LiveCell<R> cell : List.copyOf(cells)) {
            cell.render(nowNanos);
            if (cell.isHintShowing()) {
                touched.run();
            }
        }
        rows.forEach(this::showStates);
    }
}
