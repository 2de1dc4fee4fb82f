package io.ticketing.app.ui.timeline;

import io.ticketing.app.export.Cell;
import io.ticketing.app.export.Columns;
import io.ticketing.app.export.Sheet;
import io.ticketing.app.insight.Bar;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.function.LongUnaryOperator;

/** Holds and waits as a table to be exported. */
final class BarSheet {
    private static final double NANOS_PER_MILLI = 1e6;

    private BarSheet() {}

    /** @param wallAt the server's wall clock at an instant */
    static Sheet<Bar> of(List<Bar> bars, long nowNanos, LongUnaryOperator wallAt) {
        return new Columns<Bar>()
                .with("kind", bar -> new Cell.Text(bar.kind().name()))
                .with(
                        "keys",
                        bar -> new Cell.Texts(bar.keys().stream().map(Key::text).toList()))
                .with("fencingToken", bar -> Cell.unsigned(bar.fencingToken()))
                .with("owner", bar -> new Cell.Unsigned(bar.owner()))
                .with("connection", bar -> Cell.unsigned(bar.connection()))
                .with("address", bar -> Cell.text(bar.address()))
                .with("from", bar -> new Cell.Time(wallAt.applyAsLong(bar.fromNanos())))
                .with("until", bar -> new Cell.Time(wallAt.applyAsLong(Lanes.end(bar, nowNanos))))
                .with(
                        "millis",
                        bar -> new Cell.Fraction((Lanes.end(bar, nowNanos) - bar.fromNanos()) / NANOS_PER_MILLI))
                .with("outcome", bar -> new Cell.Text(bar.outcome().name()))
                .with("beginSeen", bar -> new Cell.Flag(bar.beginSeen()))
                .over(bars);
    }
}
