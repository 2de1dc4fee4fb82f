package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.ledger.Bar;
import io.ticketing.app.operations.analysis.ledger.Harm;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.LearnedPeriod;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.usage.TypicalHold;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The account of one key, from the time at which it was first contended. Times are from the local monotonic clock. This
 * class is not thread-safe.
 */
public final class KeyAccount extends Cut {
    private static final int SAMPLE = 50;

    /** A client that retries does so sooner than this, so a longer pause ends a period of contention. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Among many keys one is always the unluckiest, so a key's requests must fail more often than a pattern's. */
    private static final double MIN_FAILURE_SHARE = 0.2;

    /** The holds of one key vary, so they must have grown by this factor to be more than chance. */
    private static final int SLOW_FACTOR = 10;

    private final Key key;
    private final Coverage coverage;
    private final Contenders contenders;
    private PatternAccount pattern;
    private LearnedPeriod recalled = LearnedPeriod.NONE;
    private double weightNanos;
    private int waiters;
    private long queueNotedNanos = Long.MIN_VALUE;
    private long lastQueueNanos = Long.MIN_VALUE;
    private long contendedSinceNanos;

    KeyAccount(Key key, PatternAccounts patterns, Coverage coverage) {
        super(coverage, SAMPLE);
        this.key = key;
        this.coverage = coverage;
        this.contenders = new Contenders(coverage);
        this.pattern = patterns.of(key);
        setDeclared(patterns.declared().of(key));
        pattern.noteKey(key);
        recall();
    }

    private void recall() {
        if (!recalled.equals(pattern.recollection().period())) {
            recalled = pattern.recollection().period();
            pattern.recollection().fill(ledger(), key);
        }
    }

    /** Follows a regrouping of the keys or a change in the table of names, or the arrival of usual values. */
    void reclassify(PatternAccounts patterns) {
        pattern = patterns.of(key);
        setDeclared(patterns.declared().of(key));
        recall();
    }

    /** Records the length of the queue from this instant on. */
    void noteQueue(int length, long atNanos) {
        if (waiters > 0 && atNanos > queueNotedNanos) {
            ledger().spread(Item.MOST_WAITERS, waiters, queueNotedNanos, atNanos);
        } else if (length > 0
                && waiters == 0
                && (lastQueueNanos == Long.MIN_VALUE
                        || coverage.observedNanos(lastQueueNanos, atNanos) > PAUSE_NANOS)) {
            contendedSinceNanos = atNanos;
        }
        if (length > 0) {
            ledger().add(Item.MOST_WAITERS, length, atNanos);
            contendedSinceNanos = Math.min(contendedSinceNanos, atNanos);
        }
        lastQueueNanos = length + waiters > 0 ? atNanos : lastQueueNanos;
        waiters = length;
        queueNotedNanos = atNanos;
    }

    /** Returns since when the key has had a queue without a pause. It means nothing while nobody waits. */
    public long contendedSinceNanos() {
        return contendedSinceNanos;
    }

    @Override
    void weigh(long lostNanos) {
        weightNanos += (double) lostNanos;
    }

    void fade(double factor) {
        weightNanos *= factor;
    }

    /** Returns the time that was lost at this key or because of it, in which recent time counts most. */
    public double weightNanos() {
        return weightNanos;
    }

    @Override
    public Optional<Harm> harmSince(long nanos, long nowNanos) {

        return harmReader(Bar.FINDING, nanos, nowNanos).worst(false).filter(this::standsOut);
    }

    /** A key may always have been busier than the rest of its pattern, so longer waits count only with longer holds. */
    private boolean standsOut(Harm harm) {
        return switch (harm.level()) {
            case FAILURES -> harm.recent().unexpected().failureShare() >= MIN_FAILURE_SHARE;
            case LONG_WAITS -> true;
            case LONGER_WAITS ->
                ownHold()
                        .filter(usual -> SLOW_FACTOR * usual.medianNanos()
                                < harm.recent().meanHoldNanos())
                        .isPresent();
            case REFUSALS, STANDING_QUEUE -> false;
        };
    }

    /** The key's holds are also known from before it was first contended. */
    private Optional<TypicalHold> ownHold() {
        return pattern.usage().knownTimesOf(key).typical().filter(TypicalHold::isWellKnown);
    }

    @Override
    public Optional<Long> usualHoldBefore(long nanos) {
        return ownHold()
                .map(TypicalHold::medianNanos)
                .or(() -> super.usualHoldBefore(nanos))
                .or(() -> pattern.usualHoldBefore(nanos));
    }

    public Key key() {
        return key;
    }

    @Override
    public Object subject() {
        return key;
    }

    @Override
    public PatternAccount patternAccount() {
        return pattern;
    }

    /** Returns the ledger that reaches furthest back, which is the pattern's if that has no other key. */
    public Ledger fullestLedger() {
        return pattern.hasOtherKeys() ? ledger() : pattern.ledger();
    }

    public Contenders contenders() {
        return contenders;
    }
}
