package io.ticketing.app.ui.keys;

import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import javafx.collections.ListChangeListener;
import javafx.collections.ObservableListBase;
import org.jspecify.annotations.Nullable;

/** The rows in the order in which they are shown; a new order replaces the old one in one change. */
public final class RowList extends ObservableListBase<KeyRow> {
    private List<KeyRow> rows = new ArrayList<>();

    /** Empty between two orders, and kept for its room. */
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

    /** Where this key is shown, or -1. Mostly it is the selected one, which keeps its place, or a neighbour of it. */
    int placeOf(@Nullable Key key) {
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

    /** Takes the order that is written into an empty list; listeners are told if it is another one. */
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

    /** Whether listeners are being told of a new order: what a table selects by itself meanwhile is nobody's choice. */
    boolean isSwapping() {
        return swapping;
    }

    /** The change that JavaFX builds would copy all former rows, one by one. */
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
