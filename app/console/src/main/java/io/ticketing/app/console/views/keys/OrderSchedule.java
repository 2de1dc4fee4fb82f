package io.ticketing.app.console.views.keys;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Decides when the key table is sorted again. Use this class only on the JavaFX thread. */
final class OrderSchedule {
    private static final long ROWS_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long VALUES_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Each pass visits all rows, so a million rows are visited at most every two seconds. */
    private static final long PAUSE_NANOS_PER_ROW = 2_000;

    /** What has changed since the last sort began. Each constant includes those before it. */
    enum Change {
        NOTHING,
        VALUES,

        /** Rows were added or removed. */
        ROWS,

        /** The operator chose another filter, order or server, so no row keeps its position. */
        EVERYTHING
    }

    private final LongSupplier nanoTime;
    private Change pending = Change.NOTHING;
    private long begunNanos;

    OrderSchedule(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.begunNanos = nanoTime.getAsLong() - VALUES_EVERY_NANOS;
    }

    /** Returns the least time between two passes over this many rows. */
    static long pauseNanos(int rows) {
        return Math.max(ROWS_EVERY_NANOS, rows * PAUSE_NANOS_PER_ROW);
    }

    void note(Change change) {
        pending = change.compareTo(pending) > 0 ? change : pending;
    }

    /**
     * Returns whether a sort is due. A hidden table is still sorted now and then, because exports read its order.
     *
     * @param isAwaited whether the table is on the screen, or has no rows yet
     */
    boolean isDue(boolean isAwaited, int rows) {
        long sinceNanos = nanoTime.getAsLong() - begunNanos;
        boolean hasRested = sinceNanos >= pauseNanos(rows);
        return switch (pending) {
            case NOTHING -> false;
            case VALUES -> hasRested && isAwaited && sinceNanos >= VALUES_EVERY_NANOS;
            case ROWS -> hasRested && (isAwaited || sinceNanos >= VALUES_EVERY_NANOS);
            case EVERYTHING -> true;
        };
    }

    boolean isOutdated() {
        return pending == Change.EVERYTHING;
    }

    /** Notes that a sort begins, and returns what it has to take in. */
    Change begin() {
        Change taken = pending;
        pending = Change.NOTHING;
        begunNanos = nanoTime.getAsLong();
        return taken;
    }
}
