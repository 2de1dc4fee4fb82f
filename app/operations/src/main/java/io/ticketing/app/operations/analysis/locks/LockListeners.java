package io.ticketing.app.operations.analysis.locks;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The listeners of a {@link LockTracker}. The exception of one that has a handler does not keep the news from the others. */
final class LockListeners {
    private final List<LockListener> all = new ArrayList<>();
    private final Map<LockListener, Consumer<Throwable>> handlers = new IdentityHashMap<>();

    void add(LockListener listener) {
        all.add(listener);
    }

    void add(LockListener listener, Consumer<Throwable> handler) {
        add(listener);
        handlers.put(listener, handler);
    }

    void forEach(Consumer<LockListener> news) {
        for (LockListener listener : all) {
            try {
                news.accept(listener);
            } catch (RuntimeException | Error bug) {
                Consumer<Throwable> handler = handlers.get(listener);
                if (handler == null) {
                    throw bug;
                }
                handler.accept(bug);
            }
        }
    }
}
