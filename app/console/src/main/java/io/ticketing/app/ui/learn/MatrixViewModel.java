package io.ticketing.app.ui.learn;

import io.ticketing.app.fx.Frame;
import io.ticketing.app.state.Outage;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.protocol.MatrixRow;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** How often each row fired since the console connected, and what fired it last. On the JavaFX thread. */
final class MatrixViewModel {
    private record Seen(ObservedEvent event, @Nullable ObservedEvent request) {}

    private final LiveExchanges exchanges = new LiveExchanges();
    private final Map<MatrixRow, Long> counts = new EnumMap<>(MatrixRow.class);
    private final Map<MatrixRow, Seen> last = new EnumMap<>(MatrixRow.class);
    private Optional<MatrixRow> newest = Optional.empty();
    private Set<MatrixRow> fired = EnumSet.noneOf(MatrixRow.class);
    private long missed;

    /** Takes what happened since the last frame. */
    void accept(Frame frame) {
        if (frame.newServer()) {
            clear();
        }
        if (frame.outages().stream().anyMatch(placed -> placed.outage().kind() == Outage.Kind.RESTART)) {
            // The numbers of connections start again, so an old request could be taken for that of a new outcome.
            exchanges.clear();
        }
        missed += frame.missedEvents();
        fired = EnumSet.noneOf(MatrixRow.class);
        frame.events().forEach(this::take);
    }

    private void clear() {
        counts.clear();
        last.clear();
        exchanges.clear();
        newest = Optional.empty();
        missed = 0;
    }

    private void take(ObservedEvent event) {
        MatrixRow row = event.row();
        if (row == null) {
            exchanges.remember(event);
            return;
        }
        counts.merge(row, 1L, Long::sum);
        last.put(row, new Seen(event, exchanges.requestOf(event)));
        fired.add(row);
        newest = Optional.of(row);
    }

    /** How many outcomes followed this row. */
    long count(MatrixRow row) {
        return counts.getOrDefault(row, 0L);
    }

    /** How many events were lost on the way and are in no count. */
    long missed() {
        return missed;
    }

    /** The rows that fired in the last frame. */
    Set<MatrixRow> fired() {
        return fired;
    }

    /** The row that fired last of all. */
    Optional<MatrixRow> newest() {
        return newest;
    }

    /** What fired this row last, explained; empty while nothing has. */
    Optional<Exchange> lastOf(MatrixRow row) {
        return Optional.ofNullable(last.get(row)).map(seen -> exchanges.explain(seen.event(), row, seen.request()));
    }
}
