package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** Shows rows of the past, one page at a time, because a month may have thousands. */
final class PastTable extends VBox {
    private final Texts texts = Texts.forPackageOf(PastTable.class);
    private final int pageSize;
    private final List<PastColumn> expendable;
    private final OverviewRoutes routes;
    private final Consumer<PastRow> scrollTo;
    private final Label position = Labels.uncut("", "hint");
    private final Button newer;
    private final Button older;
    private final HBox pager;
    private final Map<PastColumn, Labeled> titles = new EnumMap<>(PastColumn.class);
    private final PastLine header;
    private final VBox body = new VBox();
    private Map<Object, PastRow> rows = Map.of();
    private List<Past> all = List.of();
    private @Nullable OverviewSnapshot snapshot;
    private boolean hasDates;
    private int from;

    /**
     * Creates the table.
     *
     * @param expendable the columns that give way in a narrow window, in that order
     * @param scrollTo brings a row into view
     */
    PastTable(
            String id,
            String title,
            int pageSize,
            List<PastColumn> expendable,
            OverviewRoutes routes,
            Consumer<PastRow> scrollTo) {
        this.pageSize = pageSize;
        this.expendable = expendable;
        this.routes = routes;
        this.scrollTo = scrollTo;
        this.newer =
                Buttons.icon(id + "-newer", texts.text("past.newer"), MaterialDesignC.CHEVRON_LEFT, () -> turn(-1));
        this.older =
                Buttons.icon(id + "-older", texts.text("past.older"), MaterialDesignC.CHEVRON_RIGHT, () -> turn(1));
        List.of(newer, older).forEach(button -> button.getStyleClass().add("flat"));
        this.pager = Panes.row(4, position, newer, older);
        pager.getStyleClass().add("past-pager");
        for (PastColumn column : PastColumn.values()) {
            titles.put(column, Labels.of("", "hint"));
        }
        this.header = new PastLine(new Label(), titles, expendable, true);
        setId(id);
        getStyleClass().add("past-table");
        setMinHeight(USE_PREF_SIZE);
        setVisible(false);
        managedProperty().bind(visibleProperty());
        body.addEventHandler(KeyEvent.KEY_PRESSED, this::step);
        getChildren()
                .addAll(
                        Panes.row(8, Labels.uncut(title, "past-heading"), Panes.spacer(), pager),
                        Panes.column("past-frame", 0, header, body));
    }

    /** Shows these rows. A later page keeps its first row when newer ones arrive. */
    void show(List<Past> next, OverviewSnapshot now, boolean areDated) {
        int kept = from == 0 ? 0 : indexOf(all.get(from).id(), next);
        from = Math.clamp(kept < 0 ? from : kept, 0, Math.max(0, next.size() - 1));
        all = next;
        snapshot = now;
        hasDates = areDated;
        refresh();
    }

    void rewind() {
        from = 0;
    }

    /** Turns to the row with this id, and opens it. */
    Optional<PastRow> open(Object id) {
        int index = indexOf(id, all);
        if (index >= 0 && !rows.containsKey(id)) {
            turnTo(index - index % pageSize);
        }
        Optional<PastRow> row = Optional.ofNullable(rows.get(id));
        row.ifPresent(PastRow::open);
        return row;
    }

    private static int indexOf(Object id, List<Past> list) {
        return IntStream.range(0, list.size())
                .filter(index -> list.get(index).id().equals(id))
                .findFirst()
                .orElse(-1);
    }

    private void turn(int pages) {
        turnTo(pages > 0 ? from + rows.size() : from - pageSize);
        // A disabled button would lose the focus to whatever comes next.
        if ((pages > 0 ? older : newer).isDisabled()) {
            (pages > 0 ? newer : older).requestFocus();
        }
    }

    private void turnTo(int index) {
        from = Math.clamp(index, 0, Math.max(0, all.size() - 1));
        rows = Map.of();
        refresh();
    }

    private void refresh() {
        if (snapshot == null) {
            return;
        }
        Map<Object, PastRow> next = new LinkedHashMap<>();
        int to = endOfPage();
        for (Past past : all.subList(from, to)) {
            PastRow row = rows.get(past.id());
            if (row == null) {
                row = new PastRow(past, snapshot, routes, expendable);
            }
            row.show(past, snapshot, hasDates);
            next.put(past.id(), row);
        }
        rows = next;
        ItemLists.update(body.getChildren(), List.copyOf(next.values()));
        titles.forEach((column, label) -> label.setText(column.title()));
        header.setDated(hasDates);
        pager.setVisible(to - from < all.size());
        position.setText(
                texts.text("past.position", Formats.count(from + 1L), Formats.count(to), Formats.count(all.size())));
        newer.setDisable(from == 0);
        older.setDisable(to == all.size());
        setVisible(!all.isEmpty());
    }

    private int endOfPage() {
        int end = Math.min(all.size(), from + pageSize);
        for (int index = Math.min(all.size(), from + 2 * pageSize) - 1; index >= end; index--) {
            PastRow row = rows.get(all.get(index).id());
            if (row != null && row.isInUse()) {
                return index + 1;
            }
        }
        return end;
    }

    /** The arrow keys go from row to row, so that nobody has to tab through the links of each. */
    private void step(KeyEvent event) {
        if (event.getCode() != KeyCode.UP && event.getCode() != KeyCode.DOWN) {
            return;
        }
        List<PastRow> shown =
                rows.values().stream().filter(PastRow::canTakeFocus).toList();
        IntStream.range(0, shown.size())
                .filter(index -> shown.get(index).isFocusWithin())
                .map(index -> index + (event.getCode() == KeyCode.UP ? -1 : 1))
                .filter(index -> index >= 0 && index < shown.size())
                .findFirst()
                .ifPresent(index -> {
                    shown.get(index).focus();
                    scrollTo.accept(shown.get(index));
                    event.consume();
                });
    }
}
