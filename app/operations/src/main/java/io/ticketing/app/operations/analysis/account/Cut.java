package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.ledger.Bar;
import io.ticketing.app.operations.analysis.ledger.Harm;
import io.ticketing.app.operations.analysis.ledger.HarmReader;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.platform.BoundedDeque;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.observer.ReportedEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The part of the account that belongs to one pattern or one key: its ledger, its harm, and a sample of the holds that
 * may explain the harm. Times are from the local monotonic clock. This class is not thread-safe.
 */
public abstract sealed class Cut permits PatternAccount, KeyAccount {
    /** Holds with larger charges are sampled apart, so that a flood of ordinary ones cannot displace them. */
    private static final long HEAVY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Harm that returns within this time is the same harm. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final int MIN_USUAL_HOLDS = 5;

    private final Ledger ledger;
    private final int sampleSize;
    private final ArrayDeque<HoldRecord> released;
    private final ArrayDeque<HoldRecord> light;
    private final ArrayDeque<HoldRecord> heavy;
    private final Sufferers failed = new Sufferers();
    private final Sufferers delayed = new Sufferers();
    private Expectation declared = Expectation.NONE;
    private List<HoldRecord> running = List.of();
    private Optional<Harm> harm = Optional.empty();
    private long lastExpiryNanos = Long.MIN_VALUE;
    private long judgedNanos = Long.MIN_VALUE;
    private long unusualSinceNanos;
    private long unusualNanos = Long.MIN_VALUE;
    private long incidentNanos = Long.MIN_VALUE;

    Cut(Coverage coverage, int sampleSize) {
        this.ledger = new Ledger(coverage);
        this.sampleSize = sampleSize;
        released = new BoundedDeque<>(sampleSize);
        light = new BoundedDeque<>(sampleSize);
        heavy = new BoundedDeque<>(sampleSize);
    }

    /** Returns the key or the pattern that a message names. */
    public abstract Object subject();

    /** Returns the account of the pattern that this cut is, or is part of. */
    public abstract PatternAccount patternAccount();

    /** Returns the longest hold that was declared to be normal, or 0. */
    public long declaredHoldNanos() {
        return declared.longestHoldNanos();
    }

    /** Returns what the table of names declares for the key, or for the pattern as a whole. */
    public Expectation declared() {
        return declared;
    }

    void setDeclared(Expectation next) {
        declared = next;
    }

    /** Returns a reader of the harm since {@code notBeforeNanos}. */
    public HarmReader harmReader(Bar bar, long notBeforeNanos, long nowNanos) {
        return new HarmReader(
                subject(), ledger, patternAccount().ledger(), bar, declaredHoldNanos(), notBeforeNanos, nowNanos);
    }

    /** Returns the harm that has lasted since this instant at the earliest. */
    public abstract Optional<Harm> harmSince(long nanos, long nowNanos);

    /** Returns the mean length of the holds in the calm time before this instant, if there were enough of them. */
    public Optional<Long> usualHoldBefore(long nanos) {
        return ledger.usualBefore(nanos)
                .filter(usual -> usual.get(Item.RELEASES) >= MIN_USUAL_HOLDS)
                .map(Tally::meanHoldNanos);
    }

    /** Notes time that was lost at this cut, or because of it. */
    void weigh(long lostNanos) {}

    void noteFailure(ReportedEvent answer) {}

    void addReleased(HoldRecord hold) {
        released.addLast(hold);
    }

    void addCharged(HoldRecord hold) {
        lastExpiryNanos = hold.outcome() == LockSpan.SpanOutcome.EXPIRED ? hold.untilNanos() : lastExpiryNanos;
        (hold.chargeNanos() >= HEAVY_NANOS ? heavy : light).addLast(hold);
    }

    void setRunning(List<HoldRecord> holds) {
        running = holds;
    }

    void judge(long nowNanos) {
        judgedNanos = nowNanos;
        harm = harmSince(Long.MIN_VALUE, nowNanos);
        if (harm.filter(Harm::isUnusual).isPresent()) {
            unusualSinceNanos = nowNanos <= unusualNanos + PAUSE_NANOS
                    ? Math.max(unusualSinceNanos, nowNanos - TimeWindow.FIVE_MINUTES.nanos())
                    : harm.get().sinceNanos();
            unusualNanos = nowNanos;
        }
    }

    long judgedNanos() {
        return judgedNanos;
    }

    void forgetHarm() {
        harm = Optional.empty();
    }

    /** Notes that an incident goes on, although its harm may be too thin to be found at this moment. */
    void noteIncident(long nowNanos) {
        incidentNanos = nowNanos;
    }

    boolean hasIncidentAt(long atNanos) {
        return atNanos <= incidentNanos + PAUSE_NANOS;
    }

    boolean isUnusualAt(long atNanos) {
        return atNanos <= unusualNanos + Ledger.SLOT_NANOS || hasIncidentAt(atNanos);
    }

    /** Returns the hosts whose requests have failed. */
    public Sufferers failed() {
        return failed;
    }

    /** Returns the hosts that have waited for long, or whose tries were refused. */
    public Sufferers delayed() {
        return delayed;
    }

    public Ledger ledger() {
        return ledger;
    }

    /** Returns the harm that was found when this cut was last judged. */
    public Optional<Harm> harm() {
        return harm;
    }

    /** Returns the holds to which this cut's harm was charged, and that still run or have ended since this instant. */
    public Charges chargesSince(long nanos) {
        List<HoldRecord> charged = new ArrayList<>();
        for (Collection<HoldRecord> sample : List.of(heavy, light, running)) {
            for (HoldRecord hold : sample) {
                if (hold.untilNanos() >= nanos && hold.chargeNanos() > 0) {
                    charged.add(hold);
                }
            }
        }
        return new Charges(Collections.unmodifiableList(charged));
    }

    /** Returns where the cause lies: in the other pattern whose holds bear more than half of the charges, or else here. */
    public Cut sourceOf(Charges charges) {
        return charges.by(HoldRecord::pattern).stream()
                .findFirst()
                .filter(most -> most.share() > 0.5 && !most.of().equals(patternAccount()))
                .<Cut>map(Charges.Share::of)
                .orElse(this);
    }

    /** Returns the newest holds that were released since this instant, whether or not anybody waited for them. */
    public List<HoldRecord> releasedSince(long nanos) {
        return released.stream().filter(hold -> hold.untilNanos() >= nanos).toList();
    }

    /**
     * Returns when the first of some holds was granted, as the date of the harm that they cause. The harm's own date
     * counts if it is later, or if the sample of holds does not reach back to it.
     */
    public long dateOf(Predicate<HoldRecord> isCause, long harmNanos) {
        if (released.size() == sampleSize && released.getFirst().untilNanos() > harmNanos) {
            return harmNanos;
        }
        return Stream.concat(releasedSince(harmNanos).stream(), running.stream())
                .filter(isCause)
                .mapToLong(hold -> Math.max(harmNanos, hold.grantedNanos()))
                .min()
                .orElse(harmNanos);
    }

    /** Returns when a charged hold last ended by its lease, or {@link Long#MIN_VALUE} if none has. */
    public long lastExpiryNanos() {
        return lastExpiryNanos;
    }

    /**
     * Returns the starts of the periods in which to look for the cause of this harm: all of it, up to five
     * minutes, because long holds are few, and then its recent part, because the cause may have changed.
     */
    public List<Long> periodsOf(Harm found) {
        return found.isUnusual() && unusualSinceNanos < found.sinceNanos()
                ? List.of(unusualSinceNanos, found.sinceNanos())
                : List.of(found.sinceNanos());
    }
}
