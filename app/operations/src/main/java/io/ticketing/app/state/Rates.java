package io.ticketing.app.state;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Row;
import io.ticketing.observer.proto.RowCount;

/**
 * How often something happens at a server: counted over a second or more, however often the figures come. Immutable.
 *
 * @param changesPerSecond state changes
 * @param operationsPerSecond requests answered or queued
 * @param changes at the beginning of what is being counted
 * @param operations likewise
 * @param sinceNanos that beginning, by the server's monotonic clock
 * @param counting whether there is such a beginning
 */
public record Rates(
        double changesPerSecond,
        double operationsPerSecond,
        long changes,
        long operations,
        long sinceNanos,
        boolean counting) {
    /** Nothing counted yet. */
    public static final Rates NONE = new Rates(0, 0, 0, 0, 0, false);

    private static final double MIN_SECONDS = 0.9;

    /** After these figures. */
    Rates after(NodeFigures figures) {
        long now = figures.getClock().getMonotonicNanos();
        double seconds = (now - sinceNanos) / 1e9;
        long changed = figures.getChanges() - changes;
        long operated = operationsIn(figures) - operations;
        if (!counting || changed < 0 || operated < 0) {
            return new Rates(0, 0, figures.getChanges(), operationsIn(figures), now, true);
        }
        return seconds < MIN_SECONDS
                ? this
                : new Rates(
                        changed / seconds, operated / seconds, figures.getChanges(), operationsIn(figures), now, true);
    }

    /** The rows of acquire and release; what expires or disconnects nobody asked for. */
    private static long operationsIn(NodeFigures figures) {
        return figures.getRowCountsList().stream()
                .filter(count -> count.getRow() != Row.UNRECOGNIZED
                        && count.getRow().getNumber() >= Row.ROW_A1_VALUE
                        && count.getRow().getNumber() <= Row.ROW_R4_VALUE)
                .mapToLong(RowCount::getCount)
                .sum();
    }
}
