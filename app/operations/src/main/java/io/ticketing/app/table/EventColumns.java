package io.ticketing.app.table;

import io.ticketing.app.archive.EventLine;
import io.ticketing.app.archive.EventWords;
import io.ticketing.app.export.Cell;
import io.ticketing.app.export.Instants;
import io.ticketing.app.insight.client.Subjects;
import io.ticketing.app.names.NameTable;
import io.ticketing.app.names.Names;
import io.ticketing.app.state.Outage;
import io.ticketing.app.words.Formats;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.MatrixRow;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The columns of every table of events. A gap appears as a row with the number of missed events. */
public final class EventColumns extends Columns<EventLine> {
    /** The columns for live events. */
    public static final EventColumns LIVE = new EventColumns(false);

    /**
     * The columns for archived events. They export the same fields, but the screen also shows the date and the
     * reporting node.
     */
    public static final EventColumns ARCHIVED = new EventColumns(true);

    private EventColumns(boolean isArchived) {
        EventWords words = new EventWords();
        LongFunction<String> time = isArchived ? Formats::dayAndTime : Formats::timeOfDay;
        field("time", line -> isUndated(line) ? Cell.NOTHING : new Cell.Time(line.wallMillis()))
                .shown(
                        "time",
                        isArchived ? 205 : 116,
                        (line, _) -> hasOwnTime(line) ? time.apply(line.wallMillis()) : "")
                .styled("mono");
        field("event", line -> new Cell.Text(name(line)))
                .shown("what", 300, (line, _) -> what(line, words))
                .neverCut();
        field("row", event(event -> row(event.row())))
                .shown("row", 48, text(words::row))
                .styled("row-cell");
        field("cause", event(event -> row(event.cause())));
        field("keys", event(event -> Cell.keys(event.keys()))).shown("key", 170, text(words::keys));
        field("owner", event(event -> Cell.unsigned(event.owner())))
                .shown("owner", 72, (line, _) -> owner(line, Formats::shortOwner))
                .styled("mono")
                .hinted(line -> owner(line, Subjects::exactOwner));
        field("fencingToken", event(event -> Cell.unsigned(event.fencingToken())))
                .shown("token", 90, text(words::token))
                .styled("mono")
                .neverCut();
        field("previousToken", event(event -> Cell.unsigned(event.previousToken())));
        field("currentToken", event(event -> Cell.unsigned(event.currentToken())));
        field("connection", event(event -> Cell.unsigned(event.connection())));
        field("address", event(event -> Cell.textOrBlank(event.address()))).shown("address", 140);
        field("waitSeconds", event(event -> new Cell.Whole(event.waitSeconds())));
        field("leaseSeconds", event(event -> new Cell.Whole(event.leaseSeconds())));
        field("waitedMillis", event(event -> new Cell.Whole(event.waitedMillis())));
        field("heldMillis", event(event -> new Cell.Whole(event.heldMillis())));
        field("sequence", event(event -> new Cell.Whole(event.sequence())));
        field("node", EventColumns::node);
        field("missed", line -> line instanceof EventLine.Gap gap ? new Cell.Whole(gap.missed()) : Cell.NOTHING);
        field("requestId", event(event -> Cell.unsigned(event.requestId()))).afterNames();
        if (isArchived) {
            shown("node", 110, (line, _) -> line instanceof EventLine.Happened happened ? happened.node() : "");
        }
        screenOrder("time", "row", "key", "token", "what");
    }

    /** Returns the JSON object that commands print for an event from this node. */
    public static Map<String, Object> json(ReportedEvent event, String node, Names names) {
        return LIVE.json(new Instants(0, 0), names).apply(new EventLine.Happened(event, node));
    }

    private static Column.Text<EventLine> text(Function<ReportedEvent, String> text) {
        return (line, _) -> line instanceof EventLine.Happened happened ? text.apply(happened.event()) : "";
    }

    private static String what(EventLine line, EventWords words) {
        return line instanceof EventLine.Happened happened
                ? words.what(happened.event())
                : words.line(line, NameTable.EMPTY);
    }

    private static String owner(EventLine line, LongFunction<String> words) {
        return line instanceof EventLine.Happened(ReportedEvent event, var _) && event.owner() != 0
                ? words.apply(event.owner())
                : "";
    }

    private static Function<EventLine, Cell> event(Function<ReportedEvent, Cell> value) {
        return line ->
                line instanceof EventLine.Happened(ReportedEvent event, var _) ? value.apply(event) : Cell.NOTHING;
    }

    private static Cell row(@Nullable MatrixRow row) {
        return row == null ? Cell.NOTHING : new Cell.Text(row.name());
    }

    private static String name(EventLine line) {
        return switch (line) {
            case EventLine.Happened(ReportedEvent event, var _) -> event.kind().name();
            case EventLine.OfOutage(Outage outage) -> outage.kind().name();
            case EventLine.Gap _ -> "NOT_SEEN";
            case EventLine.Source _ -> "ANOTHER_NODE";
            case EventLine.Began _ -> "WATCH_BEGAN";
        };
    }

    private static Cell node(EventLine line) {
        return switch (line) {
            case EventLine.Happened(var _, String node) -> Cell.text(node);
            case EventLine.Source source -> Cell.text(source.node());
            case EventLine.Gap _, EventLine.Began _, EventLine.OfOutage _ -> Cell.NOTHING;
        };
    }

    private static boolean hasOwnTime(EventLine line) {
        return line instanceof EventLine.Happened || (line instanceof EventLine.OfOutage && !isUndated(line));
    }

    private static boolean isUndated(EventLine line) {
        return line.wallMillis() == 0 && !(line instanceof EventLine.Happened);
    }
}
