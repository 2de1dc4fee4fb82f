package io.ticketing.app.ui.kit;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.LongSupplier;

/** The cells that show a row at this moment. On the JavaFX thread. */
public final class LiveCells {
    /** Weak, since a table that is refreshed makes new cells and says nothing to the old ones. */
    private final Set<LiveCell<?>> shown = Collections.newSetFromMap(new WeakHashMap<>());

    private final LongSupplier nanoTime;

    /** @param nanoTime the clock of what is rendered between two pulses */
    public LiveCells(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void add(LiveCell<?> cell) {
        shown.add(cell);
    }

    void remove(LiveCell<?> cell) {
        shown.remove(cell);
    }

    long nowNanos() {
        return nanoTime.getAsLong();
    }

    /** Has every cell read its row again. */
    public void renderAll(long nowNanos) {
        List.copyOf(shown).forEach(cell -> cell.render(nowNanos));
    }
}
