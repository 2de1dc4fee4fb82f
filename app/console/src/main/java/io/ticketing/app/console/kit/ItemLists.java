package io.ticketing.app.console.kit;

import java.util.List;
import javafx.collections.ObservableList;

/** Updates the item lists of controls. */
public final class ItemLists {
    private ItemLists() {}

    /** Replaces the items only if they differ, because replacing them causes a layout pass and clears the selection. */
    public static <E> void update(ObservableList<E> shown, List<E> next) {
        if (!next.equals(shown)) {
            shown.setAll(next);
        }
    }
}
