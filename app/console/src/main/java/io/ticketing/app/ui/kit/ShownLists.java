package io.ticketing.app.ui.kit;

import java.util.List;
import javafx.collections.ObservableList;

/** Lists that a control shows. */
public final class ShownLists {
    private ShownLists() {}

    /** Replaces the items only if they differ, since that costs a layout and the selection. */
    public static <E> void update(ObservableList<E> shown, List<E> next) {
        if (!next.equals(shown)) {
            shown.setAll(next);
        }
    }
}
