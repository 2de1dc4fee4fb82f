package io.ticketing.app.export;

import io.ticketing.app.archive.EventLine;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Events as a table, in the words of {@code ticketing watch --json}; a gap is a row with its size. */
public final class EventSheet {
    private EventSheet() {}

    /** These lines. */
    public static Sheet<EventLine> of(List<EventLine> lines) {
        return columns().over(lines);
    }

    /** These lines, however many there are. */
    public static Sheet<EventLine> of(Rows<EventLine> lines) {
        return columns().over(lines);
    }

    private static Columns<EventLine> columns() {
        return new Columns<EventLine>()
                .with("time", line -> line.wallMillis() == 0 ? Cell.NOTHING : new Cell.Time(line.wallMillis()))
                .with("event", line -> new Cell.Text(name(line)))
                .with("row", event(event -> row(event.row())))
                .with("cause", event(event -> row(event.cause())))
                .with(
                        "keys",
                        event(event -> new Cell.Texts(
                                event.keys().stream().map(Key::text).toList())))
                .with("owner", event(event -> Cell.unsigned(event.owner())))
                .with("fencingToken", event(event -> Cell.unsigned(event.fencingToken())))
                .with("previousToken", event(event -> Cell.unsigned(event.previousToken())))
                .with("currentToken", event(event -> Cell.unsigned(event.currentToken())))
                .with("connection", event(event -> Cell.unsigned(event.connection())))
                .with("address", event(event -> Cell.text(event.address())))
                .with("waitSeconds", event(event -> new Cell.Whole(event.waitSeconds())))
                .with("leaseSeconds", event(event -> new Cell.Whole(event.leaseSeconds())))
                .with("waitedMillis", event(event -> new Cell.Whole(event.waitedMillis())))
                .with("heldMillis", event(event -> new Cell.Whole(event.heldMillis())))
                .with("sequence", event(event -> new Cell.Whole(event.sequence())))
                .with("node", EventSheet::node)
                .with(
                        "missed",
                        line -> line instanceof EventLine.Gap gap ? new Cell.Whole(gap.missed()) : Cell.NOTHING);
    }

    private static Function<EventLine, Cell> event(Function<ObservedEvent, Cell> value) {
        return line ->
                line instanceof EventLine.Happened(ObservedEvent event, var _) ? value.apply(event) : Cell.NOTHING;
    }

    private static Cell row(@Nullable MatrixRow row) {
        return row == null ? Cell.NOTHING : new Cell.Text(row.name());
    }

    private static String name(EventLine line) {
        return switch (line) {
            case EventLine.Happened(ObservedEvent event, var _) -> event.kind().name();
            case EventLine.Gap _ -> "NOT_SEEN";
            case EventLine.Source _ -> "ANOTHER_NODE";
            case EventLine.Began _ -> "WATCH_BEGAN";
        };
    }

    private static Cell node(EventLine line) {
        return switch (line) {
            case EventLine.Happened(var _, String node) -> Cell.text(node);
            case EventLine.Source source -> Cell.text(source.node());
            case EventLine.Gap _, EventLine.Began _ -> Cell.NOTHING;
        };
    }
}
