package io.ticketing.app.threshold;

import io.ticketing.app.state.Changes;
import io.ticketing.app.state.ConsoleState;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * Holds thresholds against changes that are replayed, once a second of their own time. Changes come from one thread; the rest is
 * safe for any.
 */
public final class SteppedAlarms implements Alarms {
    private static final long LOOK_EVERY_NANOS = 1_000_000_000L;

    private final LongUnaryOperator wallMillis;
    private ThresholdMonitor watchman = new ThresholdMonitor(_ -> true);
    private List<Threshold> thresholds = List.of();
    private long lookedNanos;
    private volatile AlarmsSnapshot newest = AlarmsSnapshot.NONE;

    /**
     * Watches nothing yet.
     *
     * @param wallMillis what the wall clock showed at an instant
     */
    public SteppedAlarms(LongUnaryOperator wallMillis) {
        this.wallMillis = wallMillis;
    }

    /** Takes what a step changed, at this instant. Where everything is gone, another time begins. */
    public synchronized void accept(ConsoleState state, Changes changes, long nowNanos) {
        if (changes.newServer() && changes.replaceAll()) {
            lookedNanos = nowNanos;
            watchman = new ThresholdMonitor(_ -> true);
            watchman.watch(thresholds, moment(nowNanos));
        }
        watchman.accept(state, changes, nowNanos);
        if (nowNanos - lookedNanos >= LOOK_EVERY_NANOS) {
            refresh(nowNanos);
        }
    }

    /** Judges as it stands at this instant. */
    public synchronized void refresh(long nowNanos) {
        lookedNanos = nowNanos;
        watchman.look(moment(nowNanos));
        newest = watchman.snapshot();
    }

    private Moment moment(long nanos) {
        return new Moment(nanos, wallMillis.applyAsLong(nanos));
    }

    @Override
    public AlarmsSnapshot newest() {
        return newest;
    }

    @Override
    public synchronized void watch(List<Threshold> next) {
        thresholds = List.copyOf(next);
        watchman.watch(thresholds, moment(lookedNanos));
    }
}
