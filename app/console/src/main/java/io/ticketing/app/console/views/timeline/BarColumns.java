package io.ticketing.app.console.views.timeline;

import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.function.LongUnaryOperator;

/** The columns for exporting holds and waits. */
final class BarColumns extends Columns<LockSpan> {
    private static final double NANOS_PER_MILLI = 1e6;

    /**
     * Creates the columns.
     *
     * @param wallAt converts a monotonic time to the server's wall clock
     */
    BarColumns(long nowNanos, LongUnaryOperator wallAt, NameLookup lookup) {
        field("kind", span -> new Cell.Text(span.kind().name()));
        field("keys", bar -> Cell.keys(bar.keys()));
        field("fencingToken", bar -> Cell.unsigned(bar.fencingToken()));
        field("owner", bar -> new Cell.Unsigned(bar.owner()));
        field("connection", bar -> Cell.unsigned(bar.connection()));
        field("address", bar -> Cell.text(bar.address()));
        field("from", bar -> new Cell.Time(wallAt.applyAsLong(bar.fromNanos())));
        field("until", bar -> new Cell.Time(wallAt.applyAsLong(Bars.end(bar, nowNanos))));
        field("millis", bar -> new Cell.Fraction((Bars.end(bar, nowNanos) - bar.fromNanos()) / NANOS_PER_MILLI));
        field(
                "outcome",
                bar -> new Cell.Text((bar.outcome() == LockSpan.SpanOutcome.FORCED
                                        || bar.outcome() == LockSpan.SpanOutcome.RELEASED_ELSEWHERE
                                ? LockSpan.SpanOutcome.RELEASED
                                : bar.outcome())
                        .name()));
        field("beginSeen", bar -> new Cell.Flag(bar.beginSeen()));
        field(
                "forced",
                bar -> new Cell.Flag(bar.outcome() == LockSpan.SpanOutcome.FORCED
                        || bar.explanationIn(lookup.releases()).isPresent()));
        field("client", bar -> Cell.text(lookup.client(bar.address())));
        field(
                "lateRelease",
                bar -> bar.lateReleaseNanos().isPresent()
                        ? new Cell.Time(
                                wallAt.applyAsLong(bar.lateReleaseNanos().getAsLong()))
                        : Cell.NOTHING);
    }
}
