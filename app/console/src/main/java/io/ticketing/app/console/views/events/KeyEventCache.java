package io.ticketing.app.console.views.events;

import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.state.Outage;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Caches the newest events of the last requested key, together with the restarts and leader changes since the oldest of
 * them. It scans all lines once, and afterwards only new lines.
 */
final class KeyEventCache {
    private static final int SHOWN = 12;

    private @Nullable Key key;
    private List<EventLine> newestFirst = List.of();
    private int generation;
    private long nextPosition;

    List<EventLine> of(Key wanted, RecentEvents recent) {
        if (!wanted.equals(key) || generation != recent.generation() || nextPosition < recent.firstPosition()) {
            key = wanted;
            generation = recent.generation();
            newestFirst = shown(linesOf(wanted, recent.all()));
        } else if (nextPosition < recent.added()) {
            List<EventLine> fresh = recent.from(nextPosition, Integer.MAX_VALUE);
            newestFirst = shown(Stream.concat(linesOf(wanted, fresh), newestFirst.stream()));
        }
        nextPosition = recent.added();
        return newestFirst;
    }

    private static Stream<EventLine> linesOf(Key wanted, List<EventLine> lines) {
        return lines.reversed().stream().filter(line -> switch (line) {
            case EventLine.OfEvent event -> event.event().keys().contains(wanted);
            case EventLine.OfOutage(Outage outage) -> line.isRestart() || outage.kind() == Outage.Kind.NEW_LEADER;
            case EventLine.Source _, EventLine.Gap _ -> false;
        });
    }

    private static List<EventLine> shown(Stream<EventLine> newestFirst) {
        List<EventLine> shown = new ArrayList<>(newestFirst.limit(SHOWN).toList());
        while (!shown.isEmpty() && shown.getLast() instanceof EventLine.OfOutage) {
            shown.removeLast();
        }
        return List.copyOf(shown);
    }
}
