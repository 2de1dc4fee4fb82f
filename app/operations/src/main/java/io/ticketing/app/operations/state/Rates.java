package io.ticketing.app.operations.state;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Row;
import io.ticketing.observer.proto.RowCount;

/**
 * A server's activity per second. The rates are measured over about a second or more, however often the server reports.
 * This record is immutable.
 *
 * @param changesPerSecond the rate of state changes
 * @param operationsPerSecond the rate of requests that were answered or queued
 * @param changes the server's count of changes at the start of the current interval
 * @param operations the server's count of operations at the start of the current interval
 * @param sinceNanos the start of the current interval, by the server's monotonic clock
 * @param counting whether an interval has started
 */
public record Rates(
        double changesPerSecond,
        double operationsPerSecond,
        long changes,
        long operations,
        long sinceNanos,
        boolean counting) {
    /** The rates before the first report. */
    public static final Rates NONE = new Rates(0, 0, 0, 0, 0, false);

    private static final double MIN_SECONDS = 0.9;

    /** Returns the rates updated with a new statistics report from the server. */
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

    /**
     * Returns how many acquires and releases the server has handled. The server counts each row of
     * {@code docs/matrix.md} separately, and this method sums A1 to R4. Expiries and disconnects are left out, because
     * they are not requests.
     */
    private static long operationsIn(NodeFigures figures) {
        return figures.getRowCountsList().stream()
                .filter(count -> count.getRow() != Row.UNRECOGNIZED
                        && count.getRow().getNumber() >= Row.ROW_A1_VALUE
                        && count.getRow().getNumber() <= Row.ROW_R4_VALUE)
                .mapToLong(RowCount::getCount)
                .sum();
    }
}
