package io.ticketing.app.console.views.events;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ReportedEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A line of an event table: one request with the events that have been seen of it so far, one event that stands alone,
 * or a marker such as a gap. A row belongs to one list, and only one thread uses it at a time.
 */
public final class EventRow {
    private final long position;
    private final EventLine line;
    private List<ReportedEvent> events;
    private String client;
    private String holder = "";
    private @Nullable Doubt doubt;
    private boolean passesFilter;
    private NameLookup names = NameTable.EMPTY;

    /** The reasons why the outcome of a request is unknown. */
    enum Doubt {
        MISSED_EVENTS,
        LEADER_CHANGE,
        RESTART,
        /** A later row continues this request from a console. */
        ASKED_AGAIN,
        /** The wait has ended, or the reply is long overdue, and no event has reported an outcome. */
        OVERDUE,
        /** The stored events end, or too many requests are open to follow them all. */
        NOT_FOLLOWED
    }

    /**
     * Creates a row that begins with the given line.
     *
     * @param position the line's index among all lines, which orders the rows
     */
    EventRow(long position, EventLine line) {
        this.position = position;
        this.line = line;
        this.events = line instanceof EventLine.OfEvent first ? List.of(first.event()) : List.of();
        this.client = events.isEmpty() ? "" : events.getFirst().address();
    }

    /** Returns a row for each line, without joining the events of a request. */
    static List<EventRow> oneEach(List<EventLine> lines, long firstPosition) {
        List<EventRow> rows = new ArrayList<>(lines.size());
        lines.forEach(line -> rows.add(new EventRow(firstPosition + rows.size(), line)));
        return rows;
    }

    long position() {
        return position;
    }

    /** Returns the marker, or the row's first event. */
    public EventLine line() {
        return line;
    }

    boolean isMarker() {
        return events.isEmpty();
    }

    /** Returns the row's events, oldest first. A marker has none. */
    List<ReportedEvent> events() {
        return events;
    }

    /** Returns the row's latest event. The row must not be a marker. */
    ReportedEvent latest() {
        return events.getLast();
    }

    /** Returns the row's outcome. The row must not be a marker. */
    Outcome outcome() {
        if (doubt == null) {
            return explanation().isPresent() ? Outcome.FORCED : Outcome.of(latest(), holder());
        }
        return doubt == Doubt.ASKED_AGAIN ? Outcome.ASKED_AGAIN : Outcome.UNKNOWN;
    }

    /** Sets where the row looks for its explanation, which may arrive after the event. */
    void setNames(NameLookup lookup) {
        names = lookup;
    }

    /** Returns who has forced the row's release and why, if the journal tells. The row must not be a marker. */
    Optional<ExplainedRelease> explanation() {
        return names.releases().of(latest(), holder());
    }

    Optional<Doubt> doubt() {
        return Optional.ofNullable(doubt);
    }

    /** Returns the client's address, or an empty string if it is unknown. */
    String client() {
        return client;
    }

    /** Returns the address of the holder whose lock the row releases, or an empty string if it is unknown. */
    String holder() {
        return holder.isEmpty() ? latest().holderAddress() : holder;
    }

    /** Returns the row's first key, which leads to its details. */
    Optional<Subject> keyLink() {
        return isMarker()
                ? Optional.empty()
                : latest().keys().stream().findFirst().map(Subject.OfKey::new);
    }

    /** Returns the host of the row's client, which leads to its details. */
    Optional<Subject> clientLink() {
        return client.isEmpty() ? Optional.empty() : Optional.of(new Subject.OfAddress(ClientId.hostOf(client)));
    }

    /** Returns the name of the node that reported the row's events. */
    String node() {
        return line instanceof EventLine.OfEvent first ? first.node() : "";
    }

    /** Returns whether the row passed the filter when its list last tested it. */
    boolean passesFilter() {
        return passesFilter;
    }

    void setPassesFilter(boolean passes) {
        passesFilter = passes;
    }

    void setClient(String address) {
        client = address;
    }

    void setHolder(String address) {
        holder = address;
    }

    void setDoubt(Doubt reason) {
        doubt = reason;
    }

    /** Adds the request's next event, which ends any doubt. */
    void add(ReportedEvent event) {
        events = events.size() == 1
                ? List.of(events.getFirst(), event)
                : List.of(events.getFirst(), events.getLast(), event);
        doubt = null;
    }
}
