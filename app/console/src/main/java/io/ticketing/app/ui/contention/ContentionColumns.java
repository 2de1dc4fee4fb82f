package io.ticketing.app.ui.contention;

import io.ticketing.app.export.Cell;
import io.ticketing.app.export.Instants;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.client.Subjects;
import io.ticketing.app.insight.contention.Figures;
import io.ticketing.app.insight.series.TimeWindow;
import io.ticketing.app.names.Names;
import io.ticketing.app.table.Columns;
import io.ticketing.app.words.Formats;
import java.util.Comparator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** The columns of the contention table. */
final class ContentionColumns extends Columns<Figures> {
    /**
     * Creates the columns.
     *
     * @param window supplies the time window that the statistics cover
     */
    ContentionColumns(Names names, Supplier<TimeWindow> window) {
        ContentionWords words = new ContentionWords(texts());
        shown("SUBJECT", 190, (row, _) -> Subjects.name(row.subject(), names))
                .styled("subject-cell")
                .hinted(row -> Subjects.name(row.subject(), names));
        field("key", row -> row.subject() instanceof Subject.OfKey key ? new Cell.OfKey(key.key()) : Cell.NOTHING);
        field("owner", row -> owner(row.subject()));
        field("connection", row -> connection(row.subject()));
        field("address", row -> address(row.subject()));
        field("seconds", row -> new Cell.Fraction(row.seconds()));
        count("waiting", "WAITING", 66, Figures::waiting);
        field("longestWaitMillis", ContentionColumns::longestWait)
                .shown("LONGEST", 84)
                .neverCut()
                .figure();
        field("waits", row -> new Cell.Whole(row.waits()));
        percentile("waitP50Millis", "WAIT_P50", Figures::waits, Figures::waitP50);
        percentile("waitP99Millis", "WAIT_P99", Figures::waits, Figures::waitP99);
        field("holds", row -> new Cell.Whole(row.holds()));
        percentile("holdP50Millis", "HOLD_P50", Figures::holds, Figures::holdP50);
        percentile("holdP99Millis", "HOLD_P99", Figures::holds, Figures::holdP99);
        rate("timeOuts", "TIME_OUTS", 70, Figures::timeOuts);
        rate("busy", "BUSY", 70, Figures::busy);
        count("expiries", "EXPIRIES", 74, Figures::expiries);
        rate("handOvers", "HAND_OVERS", 84, Figures::handOvers);
        field("mostWaitingBySlot", ContentionColumns::trend)
                .shown("TREND", 84)
                .styled("trend-cell")
                .hinted(row -> words.trend(row.trend(), window.get()))
                .sorted(Comparator.comparingInt(row -> row.trend().stream().reduce(0, Integer::sum)));
        field("name", row -> new Cell.Text(Subjects.name(row.subject(), names)));
        screenOrder("SUBJECT", "TREND");
    }

    private void count(String name, String id, double width, ToLongFunction<Figures> count) {
        field(name, row -> new Cell.Whole(count.applyAsLong(row)))
                .shown(id, width, (row, _) -> ContentionWords.count(count.applyAsLong(row)))
                .figure();
    }

    /** Adds a column that is exported as a count and displayed as a rate per second. */
    private void rate(String name, String id, double width, ToLongFunction<Figures> count) {
        field(name, row -> new Cell.Whole(count.applyAsLong(row)))
                .shown(id, width, (row, _) -> ContentionWords.rate(row, count.applyAsLong(row)))
                .figure();
    }

    private void percentile(String name, String id, ToLongFunction<Figures> samples, ToLongFunction<Figures> nanos) {
        Predicate<Figures> isKnown = row -> samples.applyAsLong(row) > 0;
        field(name, row -> isKnown.test(row) ? new Cell.Fraction(nanos.applyAsLong(row) / 1e6) : Cell.NOTHING)
                .shown(id, 78, (row, _) -> isKnown.test(row) ? Formats.duration(nanos.applyAsLong(row)) : "")
                .neverCut()
                .figure();
    }

    private static Cell longestWait(Figures row, Instants now) {
        return row.waiting() == 0 ? Cell.NOTHING : now.millisSince(row.longestSinceNanos());
    }

    private static Cell trend(Figures row) {
        return new Cell.Texts(row.trend().stream().map(String::valueOf).toList());
    }

    /** Returns the owner as text. A row combines all owners of a client, so there is no single owner number. */
    private static Cell owner(Subject subject) {
        return subject instanceof Subject.OfOwner ? new Cell.Text(Subjects.name(subject)) : Cell.NOTHING;
    }

    private static Cell connection(Subject subject) {
        return subject instanceof Subject.OfConnection connection
                ? new Cell.Unsigned(connection.number())
                : Cell.NOTHING;
    }

    private static Cell address(Subject subject) {
        return switch (subject) {
            case Subject.OfConnection(var _, String address) -> new Cell.Text(address);
            case Subject.OfAddress(String host) -> new Cell.Text(host);
            case Subject.OfKey _, Subject.OfOwner _ -> Cell.NOTHING;
        };
    }
}
