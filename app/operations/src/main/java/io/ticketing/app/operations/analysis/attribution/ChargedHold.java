package io.ticketing.app.operations.analysis.attribution;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternActivity;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternTracker;
import io.ticketing.app.operations.analysis.usage.HoldTimes;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.analysis.usage.Usage;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * A running hold of one key that has stood in the way of another request. Times are from the local monotonic clock.
 * This class is not thread-safe.
 */
public final class ChargedHold {
    private static final long MIN_LEADER_LEASE_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long ALWAYS_A_TERM_NANOS = TimeUnit.MINUTES.toNanos(15);

    private final PatternTracker patterns;
    private final Key key;
    private final long fencingToken;
    private final Client client;
    private final long grantedNanos;
    private final long leaseNanos;
    private final long earlierGrantsOfHolder;
    private final HoldTimes ownTimes;
    private final Demand demand = new Demand();
    private PatternActivity pattern;
    private Expectation declared;
    private long settledNanos;
    private double waiters;
    private long chargeNanos;
    private boolean hasStandbys;
    private boolean isTerm;
    private boolean isDeadlocked;
    private HoldCost costInOffice = HoldCost.NONE;

    ChargedHold(
            PatternTracker patterns, Key key, long fencingToken, Client client, long grantedNanos, long leaseNanos) {
        this.patterns = patterns;
        this.key = key;
        this.fencingToken = fencingToken;
        this.client = client;
        this.grantedNanos = grantedNanos;
        this.leaseNanos = leaseNanos;
        this.earlierGrantsOfHolder = client.current().grants();
        this.settledNanos = grantedNanos;
        this.pattern = patterns.of(key);
        this.declared = patterns.declared().of(key);
        this.ownTimes = pattern.usage().timesOf(key);
    }

    /** Follows a regrouping of the keys or a change in the table of names. */
    void reclassify() {
        pattern = patterns.of(key);
        declared = patterns.declared().of(key);
    }

    /** Tells the key's usage what this hold has shown so far. A hold that makes requests fail may be a hang. */
    void informUsage(long nowNanos) {
        if (demand.hasQueued()) {
            usage().noteQueue();
        }
        if (!hasStandbys && demand.isFromStandbys()) {
            hasStandbys = true;
            usage().noteStandbys();
        }
        if (!client().isDisconnected() && (isWaitingNormal() || (usage().mayBeLeader() && demand.isHarmless()))) {
            costInOffice = cost(nowNanos);
        }
        if (!isTerm
                && demand.isHarmless()
                && looksLikeTerm(Math.min(ALWAYS_A_TERM_NANOS, leaseNanos * 4 / 5), nowNanos)) {
            isTerm = true;
            usage().noteTerm();
        }
    }

    /** A job may use much of its lease too, but nobody queues for a job. */
    void informUsageOfEnd(long atNanos) {
        informUsage(atNanos);
        if (isTerm) {
            return;
        }
        if (demand.hasQueued() && looksLikeTerm(leaseNanos / 2, atNanos)) {
            usage().noteTerm();
        } else {
            usage().noteShortHold(client());
        }
    }

    /** Records that this hold is part of a deadlock, so that it is no term however long it lasts. */
    public void noteDeadlock() {
        isDeadlocked = true;
    }

    private boolean looksLikeTerm(long minNanos, long nowNanos) {
        return !isDeadlocked
                && demand.isFromStandbys()
                && leaseNanos >= MIN_LEADER_LEASE_NANOS
                && nowNanos - grantedNanos >= minNanos
                && !client().isDisconnected();
    }

    /** Returns whether waiting for this hold, even in vain, is normal for its key's use. */
    public boolean isWaitingNormal() {
        return declared.use()
                .map(use -> use != KeyUse.MUTEX)
                .orElseGet(() -> waiters <= Demand.FEW && usage().use().equals(Optional.of(KeyUse.LEADER)));
    }

    /** Returns the instant up to which the waiting for this key has been charged. */
    long settledNanos() {
        return settledNanos;
    }

    /** Returns how many requests have waited since {@link #settledNanos}. A request for several keys counts in part. */
    double waiters() {
        return waiters;
    }

    void settled(double nowWaiting, long atNanos) {
        waiters = nowWaiting;
        settledNanos = Math.max(settledNanos, atNanos);
    }

    void charge(long nanos) {
        chargeNanos += nanos;
    }

    HoldRecord record(LockSpan.SpanOutcome outcome, long atNanos) {
        return new HoldRecord(
                key,
                client(),
                grantedNanos,
                atNanos - grantedNanos,
                leaseNanos,
                outcome,
                client().disconnectedNanos() >= grantedNanos
                        ? OptionalLong.of(client().disconnectedNanos())
                        : OptionalLong.empty(),
                chargeNanos);
    }

    public KeyProfile profile() {
        return pattern.usage().profile(usage(), ownTimes, declared);
    }

    public Usage usage() {
        return pattern.usage().withLease(leaseNanos);
    }

    public PatternActivity pattern() {
        return pattern;
    }

    public Demand demand() {
        return demand;
    }

    /** Returns whether the holder has gone on to get other locks. */
    public boolean isHolderBusy() {
        return client().grants() > earlierGrantsOfHolder + 1;
    }

    public Key key() {
        return key;
    }

    public long fencingToken() {
        return fencingToken;
    }

    public Client client() {
        return client.current();
    }

    public long grantedNanos() {
        return grantedNanos;
    }

    /** Returns what this hold has cost others. For a leader that is gone, its time in office does not count. */
    public HoldCost cost(long nowNanos) {
        long waitedNanos = demand.waitedNanos() + Math.round(waiters * Math.max(0, nowNanos - settledNanos));
        HoldCost all = new HoldCost(waitedNanos, demand.polledNanos(), demand.failures(), demand.refusedTries());
        return hasLeftOffice() ? all.minus(costInOffice) : all;
    }

    /** Returns the instant from which {@link #cost} counts. */
    public long costlySinceNanos() {
        return hasLeftOffice() ? Math.max(grantedNanos, client().disconnectedNanos()) : grantedNanos;
    }

    private boolean hasLeftOffice() {
        return client().isDisconnected() && !costInOffice.equals(HoldCost.NONE);
    }
}
