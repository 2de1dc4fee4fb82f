package io.ticketing.app.ui.events;

import io.ticketing.app.archive.EventLine;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The newest events of the key that was asked for last: all lines are looked through once, then only those that come. */
final class LastOfKey {
    private static final int SHOWN = 12;

    private @Nullable Key key;
    private List<ObservedEvent> newestFirst = List.of();

    List<ObservedEvent> of(Key wanted, RecentEvents recent) {
        if (!wanted.equals(key)) {
            key = wanted;
            newestFirst = eventsOf(wanted, recent.all());
        }
        return newestFirst;
    }

    void add(List<EventLine> fresh) {
        List<ObservedEvent> more = key == null ? List.of() : eventsOf(key, fresh);
        if (!more.isEmpty()) {
            List<ObservedEvent> all = new ArrayList<>(more);
            all.addAll(newestFirst);
            newestFirst = List.copyOf(all.subList(0, Math.min(SHOWN, all.size())));
        }
    }

    void clear() {
        key = null;
        newestFirst = List.of();
    }

    private static List<ObservedEvent> eventsOf(Key wanted, List<EventLine> lines) {
        List<ObservedEvent> found = new ArrayList<>();
        for (int i = lines.size() - 1; i >= 0 && found.size() < SHOWN; i--) {
            if (lines.get(i) instanceof EventLine.Happened(ObservedEvent event, var _)
                    && event.keys().contains(wanted)) {
                found.add(event);
            }
        }
        return List.copyOf(found);
    }
}
