package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.operations.state.Outage;
import io.ticketing.observer.ObservedEvent.Kind;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.MatrixRow;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts how often the server has applied each row of the specification since the console connected, and remembers the
 * last event of each row. A request that waits (A4) counts when it joins the queue, as in the server's own counts. Use
 * this class only on the JavaFX thread.
 */
final class MatrixViewModel {
    private record Seen(ReportedEvent event, @Nullable ReportedEvent request) {}

    private final LiveExchanges exchanges = new LiveExchanges();
    private final Map<MatrixRow, Long> counts = new EnumMap<>(MatrixRow.class);
    private final Map<MatrixRow, Seen> last = new EnumMap<>(MatrixRow.class);
    private Optional<MatrixRow> newest = Optional.empty();
    private Set<MatrixRow> fired = EnumSet.noneOf(MatrixRow.class);
    private long missed;

    /** Counts the events that have arrived since the previous call. */
    void accept(Frame frame) {
        if (frame.newServer()) {
            clear();
        }
        if (frame.outages().stream().anyMatch(placed -> placed.outage().kind() == Outage.Kind.RESTART)) {
            // Connection numbers are reused after a restart, so an old request could be matched with a new outcome.
            exchanges.clear();
        }
        missed += frame.missedEvents();
        fired = EnumSet.noneOf(MatrixRow.class);
        // Clients send keep-alive probes by themselves, so the probes would bury the requests that somebody chose to
        // send.
        frame.events().stream().filter(event -> !event.isKeepAlive()).forEach(this::take);
    }

    private void clear() {
        counts.clear();
        last.clear();
        exchanges.clear();
        newest = Optional.empty();
        missed = 0;
    }

    private void take(ReportedEvent event) {
        MatrixRow row = event.row();
        if (row == null) {
            exchanges.remember(event);
            return;
        }
        last.put(row, new Seen(event, exchanges.requestOf(event)));
        boolean endsWait = row == MatrixRow.A4 && event.kind() != Kind.QUEUED;
        if (!endsWait) {
            counts.merge(row, 1L, Long::sum);
            fired.add(row);
        }
        // A handover follows its cause at once, and would hide the release that the user has just sent.
        boolean isHandover = endsWait && event.kind() == Kind.GRANTED;
        if (!isHandover || newest.isEmpty()) {
            newest = Optional.of(row);
        }
    }

    /** Returns how often the server has applied this row of the specification. */
    long count(MatrixRow row) {
        return counts.getOrDefault(row, 0L);
    }

    /** Returns the number of events that were lost and so were not counted. */
    long missed() {
        return missed;
    }

    /** Returns the rows of the specification that the server applied in the latest batch of events. */
    Set<MatrixRow> fired() {
        return fired;
    }

    /** Returns the row of the specification that the server applied most recently. */
    Optional<MatrixRow> newest() {
        return newest;
    }

    /**
     * Explains the last event to which the server applied this row of the specification. Returns empty if there was
     * none.
     */
    Optional<Exchange> lastOf(MatrixRow row) {
        return Optional.ofNullable(last.get(row)).map(seen -> exchanges.explain(seen.event(), row, seen.request()));
    }
}
