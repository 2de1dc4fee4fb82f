package io.ticketing.app.operations.analysis.periods;

import io.ticketing.observer.proto.SumsPeriod;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A long time for which the journal has sums. It consists of equal steps. Times are milliseconds since 1970. */
public enum Period {
    DAY(SumsPeriod.SUMS_PERIOD_DAY, 1, 24),
    WEEK(SumsPeriod.SUMS_PERIOD_WEEK, 6, 28),
    MONTH(SumsPeriod.SUMS_PERIOD_MONTH, 24, 30);

    private final SumsPeriod stored;
    private final long stepMillis;
    private final int steps;

    Period(SumsPeriod stored, int stepHours, int steps) {
        this.stored = stored;
        this.stepMillis = TimeUnit.HOURS.toMillis(stepHours);
        this.steps = steps;
    }

    SumsPeriod stored() {
        return stored;
    }

    public long stepMillis() {
        return stepMillis;
    }

    public int steps() {
        return steps;
    }

    public Duration length() {
        return Duration.ofMillis(steps * stepMillis);
    }

    /** Returns the start of the step that contains an instant. */
    public long stepAt(long wallMillis) {
        return Math.floorDiv(wallMillis, stepMillis) * stepMillis;
    }
}
