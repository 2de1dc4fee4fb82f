package io.ticketing.app.operations.columns;

import io.ticketing.app.operations.columns.events.EventFormatter;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Sheet;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Outage;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.MatrixRow;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The columns of every table of events. Where events were missed, the table has a row with their number. */
public final class EventColumns extends Columns<EventLine> {
    public static final EventColumns ALL = new EventColumns();

    private EventColumns() {
        EventFormatter formatter = new EventFormatter();
        field("time", line -> isUndated(line) ? Cell.NOTHING : new Cell.Time(line.wallMillis()))
                .shown("time", 104, (line, _) -> time(line))
                .styled("mono");
        field("event", line -> new Cell.Text(name(line)))
                .shown("what", 180, (line, _) -> what(line, formatter))
                .essential()
                .cutAtEnd();
        field("row", event(event -> row(event.row())))
                .shown("row", 48, text(formatter::row))
                .styled("mono", "row-cell");
        field("cause", event(event -> row(event.cause())));
        field("keys", event(event -> Cell.keys(event.keys())))
                .shown("key", 170, text(formatter::keys))
                .styled("key-cell")
                .essential()
                .cutInMiddle();
        field("owner", event(event -> Cell.unsigned(event.owner())))
                .shown("owner", 72, text(event -> event.owner() == 0 ? "" : Formats.unsigned(event.owner())))
                .styled("mono", "figure")
                .optional();
        field("fencingToken", event(event -> Cell.unsigned(event.fencingToken())))
                .shown("token", 90, text(formatter::token))
                .styled("mono", "figure");
        field("previousToken", event(event -> Cell.unsigned(event.previousToken())));
        field("currentToken", event(event -> Cell.unsigned(event.currentToken())));
        field("connection", event(event -> Cell.unsigned(event.connection())));
        field("address", event(event -> Cell.textOrBlank(event.address())))
                .shown("address", 140)
                .cutInMiddle();
        field("waitSeconds", event(event -> new Cell.Whole(event.waitSeconds())));
        field("leaseSeconds", event(event -> new Cell.Whole(event.leaseSeconds())));
        field("waitedMillis", event(event -> new Cell.Whole(event.waitedMillis())));
        field("heldMillis", event(event -> new Cell.Whole(event.heldMillis())));
        field("sequence", event(event -> new Cell.Whole(event.sequence())));
        field("node", EventColumns::node);
        field("missed", line -> line instanceof EventLine.Gap gap ? new Cell.Whole(gap.missed()) : Cell.NOTHING);
        field("requestId", event(event -> Cell.unsigned(event.requestId()))).exported(Sheet.Place.AFTER_NAMES);
        field("holderAddress", event(event -> Cell.textOrBlank(event.holderAddress())))
                .exported(Sheet.Place.AFTER_NAMES);
        field("forced", event(event -> new Cell.Flag(event.forced()))).exported(Sheet.Place.AFTER_NAMES);
        screenOrder("time", "row", "key", "what", "token", "address");
    }

    /** Returns the JSON object that commands print for an event from this node. */
    public static Map<String, Object> json(ReportedEvent event, String node, NameLookup lookup) {
        return ALL.json(new ClockMapping(0, 0), lookup).apply(new EventLine.OfEvent(event, node));
    }

    /** Formats a line's time of day. A marker that has no time of its own gets an empty string. */
    public static String time(EventLine line) {
        return hasOwnTime(line) ? Formats.timeOfDay(line.wallMillis()) : "";
    }

    private static Column.Text<EventLine> text(Function<ReportedEvent, String> text) {
        return (line, _) -> line instanceof EventLine.OfEvent event ? text.apply(event.event()) : "";
    }

    private static String what(EventLine line, EventFormatter formatter) {
        return line instanceof EventLine.OfEvent event
                ? formatter.describe(event.event())
                : formatter.line(line, NameTable.EMPTY);
    }

    private static Function<EventLine, Cell> event(Function<ReportedEvent, Cell> value) {
        return line ->
                line instanceof EventLine.OfEvent(ReportedEvent event, var _) ? value.apply(event) : Cell.NOTHING;
    }

    private static Cell row(@Nullable MatrixRow row) {
        return row == null ? Cell.NOTHING : new Cell.Text(row.name());
    }

    private static String name(EventLine line) {
        return switch (line) {
            case EventLine.OfEvent(ReportedEvent event, var _) -> event.kind().name();
            case EventLine.OfOutage(Outage outage) -> outage.kind().name();
            case EventLine.Gap _ -> "NOT_SEEN";
            case EventLine.Source _ -> "ANOTHER_NODE";
        };
    }

    private static Cell node(EventLine line) {
        return switch (line) {
            case EventLine.OfEvent(var _, String node) -> Cell.text(node);
            case EventLine.Source source -> Cell.text(source.node());
            case EventLine.Gap _, EventLine.OfOutage _ -> Cell.NOTHING;
        };
    }

    private static boolean hasOwnTime(EventLine line) {
        return line instanceof EventLine.OfEvent || (line instanceof EventLine.OfOutage && !isUndated(line));
    }

    private static boolean isUndated(EventLine line) {
        return line.wallMillis() == 0 && !(line instanceof EventLine.OfEvent);
    }
}
