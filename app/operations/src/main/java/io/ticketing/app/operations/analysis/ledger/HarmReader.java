package io.ticketing.app.operations.analysis.ledger;

import io.ticketing.app.operations.platform.log.Gate;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Reads from a ledger whether its clients are being harmed, for findings and for incidents. It knows nothing about causes.
 * Each kind of harm has its limits for each {@link Bar} in {@link Failures}, {@link Waits} and {@link Polling}. Times are
 * from the local monotonic clock.
 *
 * @param subject what the log calls the ledger
 * @param ofPattern the ledger of the pattern, whose usual values stand in for those of a key or a host
 * @param declaredHoldNanos the longest hold that was declared to be normal, or 0
 * @param notBeforeNanos what happened before this instant is no harm, for example because it has been explained
 */
public record HarmReader(
        Object subject,
        Ledger ledger,
        Ledger ofPattern,
        Bar bar,
        long declaredHoldNanos,
        long notBeforeNanos,
        long nowNanos) {
    /** Busy keys show harm within the shortest period, and rarely used keys need the longer ones. */
    private static final long[] PERIODS =
            LongStream.of(30, 60, 120, 300).map(TimeUnit.SECONDS::toNanos).toArray();

    /**
     * Returns the worst harm.
     *
     * @param doRefusalsHurt whether the clients {@linkplain Polling#canHurt count on} getting the keys that they try
     */
    public Optional<Harm> worst(boolean doRefusalsHurt) {
        boolean isHurt = ledger.lastHurtNanos() >= Math.max(notBeforeNanos, nowNanos - Bar.WINDOW_NANOS);
        return (isHurt ? failures() : Optional.<Harm>empty())
                .or(() -> doRefusalsHurt ? polling() : Optional.empty())
                .or(() -> isHurt ? waits() : Optional.empty());
    }

    public Optional<Harm> failures() {
        return read("failures", Failures.limits(this));
    }

    public Optional<Harm> waits() {
        return read("waits", Waits.limits(this));
    }

    public Optional<Harm> polling() {
        return read("refused tries", Polling.limits(this));
    }

    /** Returns the first large harm, or else the first. */
    private Optional<Harm> read(String kind, Stream<Limit> limits) {
        Gate gate = new Gate((bar == Bar.FINDING ? "harm from " : "incident from ") + kind, subject);
        Optional<Harm> first = Optional.empty();
        for (Iterator<Limit> each = limits.iterator(); each.hasNext(); ) {
            Optional<Harm> found = read(each.next(), gate);
            if (found.filter(Harm::isLarge).isPresent()) {
                return found;
            }
            first = first.or(() -> found);
        }
        return first;
    }

    private Optional<Harm> read(Limit limit, Gate gate) {
        Slices hurt = limit.period().where(limit.isHurt());
        if (hurt.isEmpty() || !gate.passes(limit.lasts().test(hurt), "they have not lasted, or have stopped")) {
            return Optional.empty();
        }
        Optional<Harm.Level> reached = limit.level().apply(hurt);
        if (!gate.passes(reached.isPresent(), "they are too few, or not known to be far beyond the usual")) {
            return Optional.empty();
        }
        return reached.map(level -> {
            Slices proper = hurt.withoutPrelude(level::amountIn);
            return new Harm(
                    level,
                    proper.onsetNanos(level::amountIn),
                    proper.endNanos(),
                    limit.sums().apply(proper),
                    limit.usual().apply(proper));
        });
    }

    /** Returns the starts of the periods in which a finding's harm may show, the shortest period first. */
    Stream<Long> startsOfPeriods() {
        return LongStream.of(PERIODS)
                .map(period -> Math.max(notBeforeNanos, nowNanos - period))
                .distinct()
                .boxed();
    }

    Slices slotsSince(long nanos) {
        return Slices.ofSlots(ledger, nanos, nowNanos);
    }

    /** Returns the complete slices in which an incident's harm may show. */
    Slices window() {
        long toNanos = Bar.sliceOf(nowNanos);
        return Slices.of(ledger, Bar.SLICE_NANOS, toNanos - Bar.WINDOW_NANOS, toNanos)
                .between(Math.min(notBeforeNanos, toNanos), toNanos);
    }

    Optional<Tally> usualBefore(Slices hurt) {
        return ledger.usualBefore(hurt.beginNanos()).or(() -> ofPattern.usualBefore(hurt.beginNanos()));
    }

    /** The window may be calm only because no incident is open yet, so it counts as usual only in a young ledger. */
    Optional<Tally> usualBeforeWindow(Slices window) {
        // A key that has always had a queue is compared with itself.
        Ledger calm = ledger.usualBefore(nowNanos - Bar.WINDOW_NANOS).isPresent() ? ledger : ofPattern;
        return calm.usualBefore(window.nowNanos() - Bar.WINDOW_NANOS).or(() -> {
            Slices troubled = window.where(slice ->
                    slice.unexpected().meanWaitNanos() >= Waits.MIN_INCIDENT_NANOS || Failures.lostIn(slice) > 0);
            return calm.usualBefore(troubled.isEmpty() ? window.nowNanos() : troubled.beginNanos());
        });
    }
}
