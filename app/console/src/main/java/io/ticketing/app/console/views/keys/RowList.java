package io.ticketing.app.console.views.keys;

import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import javafx.collections.ListChangeListener;
import javafx.collections.ObservableListBase;
import org.jspecify.annotations.Nullable;

/** The rows in display order. A new order replaces the old one in a single list change. */
public final class RowList extends ObservableListBase<KeyRow> {
    private List<KeyRow> rows = new ArrayList<>();

    /** The buffer for the next order. It is empty between sorts, and is kept to reuse its capacity. */
    private List<KeyRow> spare = new ArrayList<>();

    private boolean swapping;
    private int lastFound;

    @Override
    public KeyRow get(int index) {
        return rows.get(index);
    }

    @Override
    public int size() {
        return rows.size();
    }

    /**
     * Returns the index of a key, or -1. The search spreads out from the last match, because callers mostly look for
     * the selected key, which keeps its position, or for one of its neighbors.
     */
    int indexOfKey(@Nullable Key key) {
        if (key == null) {
            return -1;
        }
        for (int i = 0; i < rows.size(); i++) {
            int place = Math.floorMod(lastFound + (i % 2 == 0 ? i / 2 : -(i + 1) / 2), rows.size());
            if (rows.get(place).key().equals(key)) {
                lastFound = place;
                return place;
            }
        }
        return -1;
    }

    /**
     * Replaces the order with the one that {@code writer} puts into an empty list. Listeners are notified only if the
     * order differs.
     */
    void swap(Consumer<List<KeyRow>> writer) {
        List<KeyRow> next = spare;
        writer.accept(next);
        if (!next.equals(rows)) {
            spare = rows;
            rows = next;
            swapping = true;
            fireChange(new Replaced());
            swapping = false;
        }
        spare.clear();
    }

    boolean hasOrder(List<KeyRow> order) {
        return rows.equals(order);
    }

    /**
     * Returns whether listeners are being notified of a new order. Selection changes during that time come from the
     * table, not from the user.
     */
    boolean isSwapping() {
        return swapping;
    }

    /** A change that replaces all rows. The change that JavaFX builds would copy all previous rows one by one. */
    private final class Replaced extends ListChangeListener.Change<KeyRow> {
        private int calls;

        Replaced() {
            super(RowList.this);
        }

        @Override
        public boolean next() {
            return calls++ == 0;
        }

        @Override
        public void reset() {
            calls = 0;
        }

        @Override
        public int getFrom() {
            return 0;
        }

        @Override
        public int getTo() {
            return rows.size();
        }

        @Override
        public List<KeyRow> getRemoved() {
            return Collections.unmodifiableList(spare);
        }

        @Override
        protected int[] getPermutation() {
            return new int[0];
        }
    }
}
