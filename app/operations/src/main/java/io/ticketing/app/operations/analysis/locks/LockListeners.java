package io.ticketing.app.operations.analysis.locks;

import io.ticketing.observer.ReportedEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The listeners of a {@link LockTracker}. The exception of one that has a handler does not keep the news from the others. */
final class LockListeners {
    private final List<Subscriber<LockListener>> all = new ArrayList<>();
    private final List<Subscriber<EventListener>> ofEvents = new ArrayList<>();

    private record Subscriber<L>(L listener, @Nullable Consumer<Throwable> handler) {
        void tell(Consumer<L> news) {
            try {
                news.accept(listener);
            } catch (RuntimeException | Error bug) {
                if (handler == null) {
                    throw bug;
                }
                handler.accept(bug);
            }
        }
    }

    void add(LockListener listener, @Nullable Consumer<Throwable> handler) {
        all.add(new Subscriber<>(listener, handler));
        if (listener instanceof EventListener reader) {
            ofEvents.add(new Subscriber<>(reader, handler));
        }
    }

    void forEach(Consumer<LockListener> news) {
        all.forEach(subscriber -> subscriber.tell(news));
    }

    void onEvent(ReportedEvent event) {
        ofEvents.forEach(subscriber -> subscriber.tell(listener -> listener.onEvent(event)));
    }
}
