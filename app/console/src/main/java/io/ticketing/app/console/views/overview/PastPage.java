package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.operations.analysis.incidents.Past;
import io.ticketing.app.operations.analysis.incidents.PastGroup;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Sorts rows of the past and shows them one page at a time, because a month may have thousands. */
final class PastPage<R extends Node & PastPage.Row> extends VBox {

    private final int pageSize;
    private final Function<Past, Object> identity;
    private final BiFunction<PastGroup, PastScene, R> newRow;
    private @Nullable PastPager pager;
    private Map<Object, R> rows = Map.of();
    private List<PastGroup> unsorted = List.of();
    private List<PastGroup> all = List.of();
    private @Nullable PastScene scene;
    private int from;
    private int to;

    interface Row {
        void show(PastGroup group, PastScene scene);

        /** Returns whether the user is reading this row, so that others must not push it off its page. */
        boolean isInUse();

        /** Returns the lines that it shows, from top to bottom. */
        Stream<PastSummary> lines();
    }

    /** Creates an empty page. {@code identity} recognizes a row in later lists, by its newest member. */
    PastPage(int pageSize, Function<Past, Object> identity, BiFunction<PastGroup, PastScene, R> newRow) {
        this.pageSize = pageSize;
        this.identity = identity;
        this.newRow = newRow;

        setMinHeight(USE_PREF_SIZE);
    }

    /** Returns the buttons that turn the pages, for the owner to place. Most groups never need them. */
    PastPager pager() {
        if (pager == null) {
            pager = new PastPager(this::turn);
            pager.show(from, to, all.size());
        }
        return pager;
    }

    boolean hasMorePages() {
        return to - from < all.size();
    }

    /** Shows these rows. Unless the user has asked for others, a later page keeps its first row, and a row in use stays. */
    void show(List<PastGroup> groups, PastScene now) {
        boolean continues = scene != null && now.continues(scene);
        Optional<Object> first = from == 0 ? Optional.empty() : Optional.of(idAt(from));
        if (!continues || !groups.equals(unsorted)) {
            unsorted = groups;
            all = now.order().sort(groups, now.layout().range(), now::cellsOf);
        }
        scene = now;
        startAt(continues ? first.map(this::indexOf).filter(index -> index >= 0).orElse(from) : 0);
        if (continues) {
            keepRowsInUse();
        }
        refresh();
    }

    /** The page grows a little for them, and follows the row with the focus if that has moved further. */
    private void keepRowsInUse() {
        for (Map.Entry<Object, R> row : rows.entrySet()) {
            int index = row.getValue().isInUse() ? indexOf(row.getKey()) : -1;
            if (index >= from && index < from + 2 * pageSize) {
                to = Math.max(to, index + 1);
            } else if (index >= 0 && row.getValue().isFocusWithin()) {
                startAt(index - index % pageSize);
                return;
            }
        }
    }

    /** Turns to the row with this id. */
    Optional<R> turnTo(Object id) {
        int index = indexOf(id);
        if (index >= 0 && !rows.containsKey(id)) {
            startAt(index - index % pageSize);
            refresh();
        }
        return Optional.ofNullable(rows.get(id));
    }

    private void turn(int pages) {
        startAt(pages > 0 ? to : from - pageSize);
        refresh();
    }

    private void startAt(int index) {
        from = Math.clamp(index, 0, Math.max(0, all.size() - 1));
        to = Math.min(all.size(), from + pageSize);
    }

    private Object idAt(int index) {
        return identity.apply(all.get(index).newest());
    }

    private int indexOf(Object id) {
        return IntStream.range(0, all.size())
                .filter(index -> idAt(index).equals(id))
                .findFirst()
                .orElse(-1);
    }

    private void refresh() {
        PastScene now = Objects.requireNonNull(scene);
        Map<Object, R> shown = new LinkedHashMap<>();
        for (int index = from; index < to; index++) {
            Object id = idAt(index);
            R row = rows.get(id);
            if (row == null) {
                row = newRow.apply(all.get(index), now);
            }
            row.show(all.get(index), now);
            shown.put(id, row);
        }
        rows = shown;
        ItemLists.update(getChildren(), List.copyOf(shown.values()));
        if (pager != null) {
            pager.show(from, to, all.size());
        }
    }

    boolean isInUse() {
        return rows.values().stream().anyMatch(row -> row.isInUse());
    }

    Stream<PastSummary> lines() {
        return rows.values().stream().flatMap(row -> row.lines());
    }
}
