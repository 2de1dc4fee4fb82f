package io.ticketing.app.operations.analysis.attribution;

import io.ticketing.app.operations.analysis.account.Harm;
import io.ticketing.app.operations.analysis.account.HarmDetector;
import io.ticketing.app.operations.analysis.account.Item;
import io.ticketing.app.operations.analysis.account.Ledger;
import io.ticketing.app.operations.analysis.account.RefusedTries;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternActivity;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The harm of one pattern, and a sample of the holds that may explain it. Times are from the local monotonic clock.
 * This class is not thread-safe.
 */
public final class PatternAccount {
    private static final int SAMPLE = 300;

    /** Holds with larger charges are sampled apart, so that a flood of ordinary ones cannot displace them. */
    private static final long HEAVY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long AFTERMATH_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final PatternActivity activity;
    private final ArrayDeque<HoldRecord> released = new ArrayDeque<>();
    private final ArrayDeque<HoldRecord> light = new ArrayDeque<>();
    private final ArrayDeque<HoldRecord> heavy = new ArrayDeque<>();
    private List<HoldRecord> running = List.of();
    private Optional<Harm> harm = Optional.empty();
    private Optional<PatternActivity> waitsFor = Optional.empty();
    private long lastExpiryNanos = Long.MIN_VALUE;
    private boolean doRefusalsHurt;
    private long incidentSinceNanos;
    private long incidentNanos = Long.MIN_VALUE;
    private long explainedNanos = Long.MIN_VALUE;

    PatternAccount(PatternActivity activity) {
        this.activity = activity;
    }

    void add(HoldRecord hold) {
        if (hold.isReleased()) {
            keep(released, hold);
        }
        if (hold.chargeNanos() > 0) {
            lastExpiryNanos = hold.outcome() == LockSpan.SpanOutcome.EXPIRED ? hold.untilNanos() : lastExpiryNanos;
            keep(hold.chargeNanos() >= HEAVY_NANOS ? heavy : light, hold);
        }
    }

    private static void keep(ArrayDeque<HoldRecord> sample, HoldRecord hold) {
        sample.addLast(hold);
        if (sample.size() > SAMPLE) {
            sample.removeFirst();
        }
    }

    void update(List<HoldRecord> nowRunning, long nowNanos) {
        running = nowRunning;
        doRefusalsHurt = activity.usage().commonest().isTried()
                && activity.declared().mayBeMutex()
                && RefusedTries.areUnusual(ledger(), nowNanos);
        harm = harmSince(Long.MIN_VALUE, nowNanos);
        if (harm.filter(Harm::isIncident).isPresent()) {
            incidentSinceNanos = nowNanos <= incidentNanos + PAUSE_NANOS
                    ? Math.max(incidentSinceNanos, nowNanos - TimeWindow.FIVE_MINUTES.nanos())
                    : harm.get().sinceNanos();
            incidentNanos = nowNanos;
        }
    }

    private Optional<Harm> harmSince(long nanos, long nowNanos) {
        Optional<Harm> refusals = doRefusalsHurt ? RefusedTries.find(ledger(), nanos, nowNanos) : Optional.empty();
        return Stream.concat(
                        HarmDetector.find(ledger(), nanos, declaredHoldNanos(), nowNanos).stream(), refusals.stream())
                .min(Comparator.comparing(Harm::level));
    }

    /** Returns whether these keys are taken without waiting by clients that count on getting them. */
    boolean doRefusalsHurt() {
        return doRefusalsHurt;
    }

    boolean isInIncident(long atNanos) {
        return atNanos <= incidentNanos + AFTERMATH_NANOS;
    }

    void noteWaitFor(PatternActivity root) {
        waitsFor = Optional.of(root);
    }

    /** Returns the other pattern for which a holder of this one last waited while others waited for it. */
    Optional<PatternActivity> waitsFor() {
        return waitsFor;
    }

    void markExplained(long nowNanos) {
        explainedNanos = nowNanos;
    }

    public PatternActivity activity() {
        return activity;
    }

    public Ledger ledger() {
        return activity.ledger();
    }

    /** Returns the harm that was found at the last update. */
    public Optional<Harm> harm() {
        return harm;
    }

    /** Returns the harm since a warning last explained what happens to this pattern. */
    public Optional<Harm> unexplainedHarm(long nowNanos) {
        return harm.flatMap(_ -> harmSince(explainedNanos, nowNanos));
    }

    /** Returns the charged holds that still run, or have ended since this instant. */
    public Charges chargesSince(long nanos) {
        return new Charges(Stream.of(heavy, light, running)
                .flatMap(Collection::stream)
                .filter(hold -> hold.untilNanos() >= nanos && hold.chargeNanos() > 0)
                .toList());
    }

    /** Returns the newest holds that were released since this instant, whether or not anybody waited for them. */
    public List<HoldRecord> releasedSince(long nanos) {
        return released.stream().filter(hold -> hold.untilNanos() >= nanos).toList();
    }

    /** Returns whether most of this pattern's waiting was charged to holds of other patterns. */
    public boolean isHeldUpByOthers() {
        return waitsFor.isPresent()
                && harm.map(Harm::recent)
                        .filter(sums -> 2 * sums.get(Item.CAUSED_NANOS) < sums.get(Item.WAITED_NANOS))
                        .isPresent();
    }

    /** Returns when a charged hold last ended by its lease, or {@link Long#MIN_VALUE} if none has. */
    public long lastExpiryNanos() {
        return lastExpiryNanos;
    }

    /** Returns the longest hold that was declared to be normal, or 0. */
    public long declaredHoldNanos() {
        return activity.declared().longestHoldNanos();
    }

    /**
     * Returns the starts of the periods in which to look for the cause of this harm: the whole incident, up to five minutes,
     * because long holds are few, and then its recent part, because the cause may have changed.
     */
    public List<Long> periodsOf(Harm found) {
        return found.isIncident() && incidentSinceNanos < found.sinceNanos()
                ? List.of(incidentSinceNanos, found.sinceNanos())
                : List.of(found.sinceNanos());
    }
}
