package io.ticketing.app.console.views.events;

import io.ticketing.app.operations.columns.Column;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.columns.EventColumns;
import io.ticketing.app.operations.columns.events.EventFormatter;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NamedFields;
import io.ticketing.app.operations.state.ResumedWaits;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.KeyText;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The columns of the table that has one row for each request. */
final class RequestRowColumns extends Columns<EventRow> {
    /**
     * Creates the columns.
     *
     * @param isStillHeld tests whether a row is a grant whose holder has the key now
     */
    RequestRowColumns(ResumedWaits resumed, Predicate<EventRow> isStillHeld) {
        shown("time", 104, (row, _) -> EventColumns.time(row.line())).styled("mono", "time-cell");
        shown("request", 80, ofEvents((row, _) -> RequestType.of(row.latest()).label()))
                .optional();
        EventFormatter formatter = new EventFormatter();
        field(
                        "keys",
                        row -> row.isMarker()
                                ? Cell.NOTHING
                                : Cell.keys(row.latest().keys()))
                .shown("key", 190, ofEvents((row, _) -> formatter.keys(row.latest())))
                .styled("key-cell")
                .essential()
                .cutInMiddle();
        field("address", row -> Cell.textOrBlank(row.client()))
                .shown("client", 150, (row, _) -> KeyText.escaped(row.client()))
                .cutInMiddle();
        shown("outcome", 120, ofEvents((row, _) -> row.outcome().label()))
                .styled("outcome-cell")
                .essential();
        shown("waited", 76, ofEvents((row, now) -> waited(row, nanosBefore(row, resumed), now)))
                .alignedRight()
                .essential();
        shown("held", 76, ofEvents((row, _) -> isStillHeld.test(row) ? texts().text("still.held") : held(row)))
                .alignedRight()
                .essential();
        shown("token", 90, ofEvents((row, _) -> token(row.latest())))
                .styled("mono", "figure")
                .essential();
    }

    /** Returns the row as tab-separated text for the clipboard, including the columns that a narrow table hides. */
    String line(EventRow row, long nowNanos, NameLookup lookup) {
        if (row.isMarker()) {
            return new EventFormatter().line(row.line(), lookup);
        }
        return onScreen().stream().map(column -> column.text(row, nowNanos)).collect(Collectors.joining("\t"))
                + NamedFields.extraColumns(row.latest().keys(), row.client(), lookup);
    }

    private static Column.Text<EventRow> ofEvents(Column.Text<EventRow> text) {
        return (row, nowNanos) -> row.isMarker() ? "" : text.of(row, nowNanos);
    }

    /** After missed events, only the event that queued the request is known to belong to a resumed wait. */
    private static long nanosBefore(EventRow row, ResumedWaits resumed) {
        return row.events().stream().mapToLong(resumed::nanosBefore).max().orElse(0);
    }

    /** A wait that is still running is shown in whole seconds, so that its cell changes only once a second. */
    private static String waited(EventRow row, long earlierNanos, long nowNanos) {
        return switch (row.outcome()) {
            case WAITING -> {
                long seconds = Math.max(
                        0,
                        TimeUnit.NANOSECONDS.toSeconds(
                                earlierNanos + nowNanos - row.latest().atNanos()));
                yield Formats.duration(Duration.ofSeconds(seconds));
            }
            case GRANTED, TIMED_OUT, DISCONNECTED ->
                Formats.duration(Duration.ofMillis(TimeUnit.NANOSECONDS.toMillis(earlierNanos)
                        + row.latest().waitedMillis()));
            case PENDING,
                    UNKNOWN,
                    ASKED_AGAIN,
                    REFUSED_TRY,
                    BUSY,
                    RELEASED,
                    FORCED,
                    RELEASED_ELSEWHERE,
                    WRONG_TOKEN,
                    WRONG_KEYS,
                    NOT_HELD,
                    KEEP_ALIVE,
                    EXPIRED,
                    UNDELIVERED -> "";
        };
    }

    private static String held(EventRow row) {
        return row.latest().kind() == ObservedEvent.Kind.RELEASED || row.outcome() == Outcome.EXPIRED
                ? Formats.duration(Duration.ofMillis(row.latest().heldMillis()))
                : "";
    }

    private static String token(ReportedEvent event) {
        return event.fencingToken() == 0 || event.isKeepAlive() ? "" : Formats.unsigned(event.fencingToken());
    }
}
