package io.ticketing.app.ui.contention;

import io.ticketing.app.export.Cell;
import io.ticketing.app.export.Columns;
import io.ticketing.app.export.Instants;
import io.ticketing.app.export.Sheet;
import io.ticketing.app.insight.Figures;
import io.ticketing.app.insight.Subject;
import io.ticketing.app.insight.Subjects;
import java.util.List;
import java.util.function.ToLongFunction;

/** Who hurts, as a table to be exported. */
final class ContentionSheet {
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private ContentionSheet() {}

    static Sheet<Figures> of(List<Figures> rows, Instants now) {
        return new Columns<Figures>()
                .with(
                        "key",
                        row -> row.subject() instanceof Subject.OfKey key
                                ? text(key.key().text())
                                : Cell.NOTHING)
                .with("owner", row -> owner(row.subject()))
                .with("connection", row -> connection(row.subject()))
                .with("address", row -> address(row.subject()))
                .with("seconds", row -> new Cell.Fraction(row.seconds()))
                .with("waiting", row -> new Cell.Whole(row.waiting()))
                .with(
                        "longestWaitMillis",
                        row -> row.waiting() == 0 ? Cell.NOTHING : now.millisSince(row.longestSinceNanos()))
                .with("waits", row -> new Cell.Whole(row.waits()))
                .with("waitP50Millis", row -> millis(row, Figures::waits, row.waitP50()))
                .with("waitP99Millis", row -> millis(row, Figures::waits, row.waitP99()))
                .with("holds", row -> new Cell.Whole(row.holds()))
                .with("holdP50Millis", row -> millis(row, Figures::holds, row.holdP50()))
                .with("holdP99Millis", row -> millis(row, Figures::holds, row.holdP99()))
                .with("timeOuts", row -> new Cell.Whole(row.timeOuts()))
                .with("busy", row -> new Cell.Whole(row.busy()))
                .with("expiries", row -> new Cell.Whole(row.expiries()))
                .with("handOvers", row -> new Cell.Whole(row.handOvers()))
                .with(
                        "mostWaitingBySlot",
                        row -> new Cell.Texts(
                                row.trend().stream().map(String::valueOf).toList()))
                .over(rows);
    }

    private static Cell text(String text) {
        return new Cell.Text(text);
    }

    /** All owners of a client are one here, and no event has a number for them. */
    private static Cell owner(Subject subject) {
        return subject instanceof Subject.OfOwner ? text(Subjects.name(subject)) : Cell.NOTHING;
    }

    private static Cell connection(Subject subject) {
        return subject instanceof Subject.OfConnection connection
                ? new Cell.Unsigned(connection.number())
                : Cell.NOTHING;
    }

    private static Cell address(Subject subject) {
        return switch (subject) {
            case Subject.OfConnection(var _, String address) -> text(address);
            case Subject.OfAddress(String host) -> text(host);
            case Subject.OfKey _, Subject.OfOwner _ -> Cell.NOTHING;
        };
    }

    private static Cell millis(Figures row, ToLongFunction<Figures> samples, long nanos) {
        return samples.applyAsLong(row) == 0 ? Cell.NOTHING : new Cell.Fraction((double) nanos / NANOS_PER_MILLI);
    }
}
