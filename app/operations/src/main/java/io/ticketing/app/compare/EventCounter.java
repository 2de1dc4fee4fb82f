package io.ticketing.app.compare;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.protocol.MatrixRow;
import org.HdrHistogram.IntCountsHistogram;

/** Counts events. */
final class EventCounter {
    /** Buckets are within a sixteenth of their values. */
    private static final int DIGITS = 1;

    private static final long MAX_MILLIS = 366L * 24 * 3_600 * 1_000;

    private final IntCountsHistogram waits = new IntCountsHistogram(DIGITS);
    private final IntCountsHistogram holds = new IntCountsHistogram(DIGITS);
    private long grants;
    private long timeOuts;
    private long busy;
    private long expiries;

    void add(ObservedEvent event) {
        switch (event.kind()) {
            case GRANTED -> {
                grants++;
                waited(event);
            }
            case TIMED_OUT -> {
                timeOuts++;
                waited(event);
            }
            case WAITER_DROPPED -> waited(event);
            case BUSY -> busy++;
            case RELEASED -> held(event);
            case EXPIRED -> {
                expiries++;
                held(event);
            }
            case ACQUIRE_REQUESTED, RELEASE_REQUESTED, QUEUED, NOT_CURRENT, GRANT_RETURNED -> {}
        }
    }

    /** Who was answered at once did not wait. */
    private void waited(ObservedEvent event) {
        if (event.row() == MatrixRow.A4 || event.row() == MatrixRow.DISCONNECT) {
            waits.recordValue(Math.clamp(event.waitedMillis(), 0, MAX_MILLIS));
        }
    }

    private void held(ObservedEvent event) {
        holds.recordValue(Math.clamp(event.heldMillis(), 0, MAX_MILLIS));
    }

    Totals totals() {
        return new Totals(
                grants,
                timeOuts,
                busy,
                expiries,
                waits.getTotalCount(),
                percentile(waits, 50),
                percentile(waits, 99),
                holds.getTotalCount(),
                percentile(holds, 50),
                percentile(holds, 99));
    }

    private static long percentile(IntCountsHistogram of, double percent) {
        return of.getTotalCount() == 0 ? 0 : of.getValueAtPercentile(percent);
    }
}
