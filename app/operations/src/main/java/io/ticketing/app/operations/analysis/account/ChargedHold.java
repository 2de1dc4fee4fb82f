package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.LearnedPeriod;
import io.ticketing.app.operations.analysis.ledger.Polling;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.Gap;
import io.ticketing.app.operations.analysis.usage.HoldTimes;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.analysis.usage.Usage;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * A running hold of one key that has stood in the way of another request. Times are from the local monotonic clock.
 * This class is not thread-safe.
 */
public final class ChargedHold {
    private static final long SECOND = 1_000_000_000L;

    /** Ordinary work can fill most of a shorter lease, so such a hold is no sign of a leader. */
    private static final long MIN_LEADER_LEASE_NANOS = 15 * SECOND;

    /** A leader keeps its key for most of the lease, whereas ordinary work leaves a wide margin. */
    private static final int RUNNING_TERM_PERCENT = 80;

    /** A leader may resign well before its lease ends, so less is enough for an ended hold that had a queue. */
    private static final int ENDED_TERM_PERCENT = 50;

    /** Most of a lease can be hours, so a harmless hold of this length counts as a term as well. */
    private static final long ALWAYS_A_TERM_NANOS = TimeUnit.MINUTES.toNanos(15);

    /** A hold is overdue once it has lasted this long, and this many times as long as nine of ten holds do. */
    private static final long MIN_HANG_NANOS = 10 * SECOND;

    private static final int HANG_FACTOR = 3;

    /** The time that a client and the network add to even the shortest work. */
    private static final long JITTER_NANOS = SECOND / 10;

    /** This many waiters are too many to be the standbys of a leader. */
    private static final int CROWD = 25;

    private static final int MAX_VICTIMS = 64;

    private final Key key;
    private final Grant grant;
    private final PatternAccounts patterns;
    private final Coverage coverage;
    private final Collection<Gap> breaks;
    private final long earlierGrantsOfHolder;
    private final Demand demand;
    private final Map<Cut, Long> chargesByVictim = new BoundedMap<>(MAX_VICTIMS, true);
    private PatternAccount pattern;
    private Expectation declared;
    private HoldTimes ownTimes;
    private LearnedPeriod recalled;
    private long usualEndNanos;
    private long settledNanos;
    private long queueChangedNanos;
    private int waiters;
    private long causedNanos;
    private long causedFailures;
    private boolean hasStandbys;
    private boolean isTerm;
    private boolean wasStuck;
    private boolean isCrowded;
    private Cost costInOffice = Cost.NONE;
    private long failed;
    private long firstFailedNanos = Long.MAX_VALUE;
    private long endedNanos = Long.MAX_VALUE;

    /** The grant that began a hold. If its event was not seen, it is known from the key's state. */
    record Grant(
            long fencingToken,
            Client client,
            long atNanos,
            long leaseNanos,
            boolean wasSeen,
            boolean wasTried,
            boolean isByHand) {}

    ChargedHold(Key key, Grant grant, PatternAccounts patterns, Coverage coverage, Collection<Gap> breaks) {
        this.key = key;
        this.grant = grant;
        this.patterns = patterns;
        this.coverage = coverage;
        this.breaks = breaks;
        earlierGrantsOfHolder = client().grants();
        demand = new Demand(grant.wasSeen());
        settledNanos = grant.atNanos();
        queueChangedNanos = grant.atNanos();
        pattern = patterns.of(key);
        declared = patterns.declared().of(key);
        ownTimes = pattern.usage().timesOf(key);
        recalled = pattern.recollection().period();
        usualEndNanos = findUsualEnd();
    }

    private long findUsualEnd() {
        return profile()
                .typicalHold()
                .map(usual -> grant.atNanos() + usual.longestOrdinaryNanos() + JITTER_NANOS)
                .orElse(Long.MIN_VALUE);
    }

    /** Follows a regrouping of the keys or a change in the table of names, or the arrival of usual values. */
    void reclassify() {
        pattern = patterns.of(key);
        declared = patterns.declared().of(key);
        if (!recalled.equals(pattern.recollection().period())) {
            // The journal's values may have replaced those that this hold has informed.
            recalled = pattern.recollection().period();
            hasStandbys = false;
            isTerm = false;
            ownTimes = pattern.usage().timesOf(key);
            usualEndNanos = findUsualEnd();
        }
    }

    void noteTurnedAway(Client client, ReportedEvent answer, Item outcome) {
        demand.turnedAway(client, answer, outcome);
        if (outcome == Item.REFUSED_TRIES && client().equals(client) && !isByHand()) {
            usage().noteRefusedHolder();
        }
    }

    /**
     * Tells the key's usage what this hold has shown so far. A hold that makes requests fail may be a hang.
     *
     * @param isStuck whether the holder waits itself, so that its hold is no term however long it lasts
     */
    void informUsage(boolean isStuck, long nowNanos) {
        wasStuck = isStuck;
        if (isByHand()) {
            return;
        }
        if (demand.hasQueued()) {
            usage().noteQueue(waiters);
        }
        noteStandbys();
        if (!client().isDisconnected() && isInOffice(nowNanos)) {
            costInOffice = totalCost();
        }
        long minTermNanos = Math.min(ALWAYS_A_TERM_NANOS, grant.leaseNanos() * RUNNING_TERM_PERCENT / 100);
        if (!isTerm && isHarmless() && looksLikeTerm(minTermNanos, nowNanos)) {
            isTerm = true;
            usage().noteTerm(fencingToken(), nowNanos);
        }
    }

    /** That a first holder leads is only a guess, which must not take the failures of a hang out of its cost. */
    private boolean isInOffice(long nowNanos) {
        HolderRole role = role();
        return role == HolderRole.LEADER
                || (role.hasStandbys() && (failed == 0 || nowNanos - grant.atNanos() >= ALWAYS_A_TERM_NANOS));
    }

    /** Tells the key's usage once that the clients who want this hold's key ask as standbys do. */
    void noteStandbys() {
        if (!hasStandbys && !isByHand() && demand.isFromStandbys()) {
            hasStandbys = true;
            usage().noteStandbys(fencingToken(), Math.max(settledNanos, demand.lastNanos()));
        }
    }

    /** A job may use much of its lease too, but nobody queues for a job. */
    void informUsageOfEnd(long atNanos) {
        informUsage(wasStuck, atNanos);
        if (isTerm) {
            return;
        }
        if (demand.hasQueued() && looksLikeTerm(grant.leaseNanos() * ENDED_TERM_PERCENT / 100, atNanos)) {
            usage().noteTerm(fencingToken(), atNanos);
        } else {
            usage().noteShortHold(client());
        }
    }

    private boolean looksLikeTerm(long minNanos, long nowNanos) {
        return !wasStuck
                && demand.isFromStandbys()
                && grant.leaseNanos() >= MIN_LEADER_LEASE_NANOS
                && nowNanos - grant.atNanos() >= minNanos
                && !client().isDisconnected();
    }

    /** Notes the length of the key's queue, with the requests whose events were not seen. */
    void noteQueue(int length) {
        isCrowded = length >= CROWD;
    }

    /** Returns whether far more requests wait than a leader has standbys. */
    public boolean isCrowded() {
        return isCrowded;
    }

    /** Decides whether the holder leads, from the use of its key and from how others have asked for it so far. */
    public HolderRole role() {
        Usage usage = usage();
        if (declared.use().map(use -> use == KeyUse.LEADER).orElseGet(usage::isLeader)) {
            return HolderRole.LEADER;
        }
        if (!declared.isEmpty() || isCrowded) {
            return HolderRole.WORKER;
        }
        if (usage.mayBeLeader() && demand.couldBeStandbys() && !wasStuck) {
            return HolderRole.FIRST_LEADER;
        }
        // Leaders that resigned quickly for a while make their key look like a job. So a holder that goes on to get
        // other locks may lead too, unless those who poll used to be served.
        boolean isBusyAndPolled = client().grants() > earlierGrantsOfHolder + 1
                && demand.isFromStandbys()
                && !demand.hasQueued()
                && usage.releases() < Polling.MANY_TURNS;
        return usage.hasStandbys() || isBusyAndPolled || !profile().isHoldKnown()
                ? HolderRole.UNKNOWN
                : HolderRole.WORKER;
    }

    /** Returns whether no request has failed because of this hold, and only a few have waited. */
    public boolean isHarmless() {
        return causedFailures == 0 && demand.isHarmless();
    }

    /** Returns for how long the holder has been able to work and release, which it cannot during an outage. */
    public long workedNanos(long nowNanos) {
        return Math.round((nowNanos - grant.atNanos()) * coverage.servedShare(grant.atNanos(), nowNanos));
    }

    /** Returns whether the holder may simply be at work. */
    public boolean isUsualAt(long nowNanos) {
        return profile().isUsual(workedNanos(nowNanos), isHarmless());
    }

    /** Returns whether this hold is far longer than usual or, without a usual time, is long and not meant to be. */
    public boolean isOverdueAt(long nowNanos) {
        if (nowNanos - grant.atNanos() < MIN_HANG_NANOS) {
            return false;
        }
        long workedNanos = workedNanos(nowNanos);
        KeyProfile profile = profile();
        // A leader that renews its key does so regularly, so its holds have a usual length too.
        if (workedNanos < MIN_HANG_NANOS || (profile.isMeantToStay() && !usage().isRenewed())) {
            return false;
        }
        if (declared.longestHold().isPresent()) {
            return !isUsualAt(nowNanos);
        }
        boolean mayBeLeftOnPurpose = declared.isEmpty() && usage().pilesUp() && !demand.isStuck();
        // Without a usual time, a full queue is the better explanation of busy replies.
        return !usage().isLeftToExpire()
                && !mayBeLeftOnPurpose
                && profile.typicalHold()
                        .map(usual -> usual.isExceeded(HANG_FACTOR, workedNanos))
                        .orElse(demand.failures() == demand.timeouts());
    }

    /**
     * Returns whether the hold was still young when a failover or a restart began. Its grant or its release may then have
     * been lost, so that nobody works under it.
     */
    public boolean isStranded() {
        long youngUntilNanos = Math.max(usualEndNanos, grant.atNanos() + SECOND);
        return !breaks.isEmpty()
                && breaks.stream()
                        .anyMatch(gap -> gap.fromNanos() <= youngUntilNanos && gap.toNanos() > grant.atNanos());
    }

    /** Returns when an ordinary hold would have ended, or {@link Long#MIN_VALUE} if that is unknown. */
    long usualEndNanos() {
        return usualEndNanos;
    }

    /** Returns the instant up to which the queue of this key has been charged. */
    long settledNanos() {
        return settledNanos;
    }

    /** Returns since when {@link #waiters} requests have waited for this key alone. */
    long queueChangedNanos() {
        return queueChangedNanos;
    }

    int waiters() {
        return waiters;
    }

    void settled(int nowWaiting, long atNanos) {
        queueChangedNanos = nowWaiting == waiters ? queueChangedNanos : atNanos;
        waiters = nowWaiting;
        settledNanos = atNanos;
    }

    /** Adds waiting and failures of which this hold is the root, even if they are normal for the key's use. */
    void caused(long waitedNanos, long failures) {
        causedNanos += waitedNanos;
        causedFailures += failures;
    }

    /** Adds a failed request to the cost. */
    void failedBehind(long atNanos) {
        failed++;
        firstFailedNanos = Math.min(firstFailedNanos, atNanos);
    }

    void end(long atNanos) {
        endedNanos = atNanos;
    }

    public boolean hasEnded() {
        return endedNanos != Long.MAX_VALUE;
    }

    /** Returns when the hold ended, or {@link Long#MAX_VALUE}. */
    public long endedNanos() {
        return endedNanos;
    }

    /** Charges harm of some patterns and keys to this hold. */
    void charge(List<Cut> victims, long nanos) {
        victims.forEach(victim -> chargesByVictim.merge(victim, nanos, Long::sum));
    }

    void forEachVictim(LockSpan.SpanOutcome outcome, long atNanos, BiConsumer<Cut, HoldRecord> reader) {
        OptionalLong disconnectedNanos = client().disconnectedNanos() >= grant.atNanos()
                ? OptionalLong.of(client().disconnectedNanos())
                : OptionalLong.empty();
        chargesByVictim.forEach((victim, nanos) -> reader.accept(
                victim,
                new HoldRecord(
                        key,
                        pattern,
                        client(),
                        grant.atNanos(),
                        atNanos,
                        workedNanos(atNanos),
                        grant.leaseNanos(),
                        outcome,
                        disconnectedNanos,
                        isByHand(),
                        nanos)));
    }

    /** A key that is only tried, among keys that are waited for, belongs to other code and is judged by its own holds. */
    public KeyProfile profile() {
        if (grant.wasTried() && !usage().isTried() && !demand.hasQueued() && pattern.hasOtherKeys()) {
            return new KeyProfile(usage().use(), declared, ownTimes.typical());
        }
        return pattern.usage().profile(usage(), ownTimes, declared);
    }

    /**
     * Returns the usage by which this hold is judged. A person's lease is arbitrary, so a lock by hand is compared with the
     * application's holds, unless those are meant to stay: a person is no leader and sets no marker.
     */
    public Usage usage() {
        if (!isByHand()) {
            return pattern.usage().withLease(grant.leaseNanos());
        }
        Usage usual = pattern.usage().commonest();
        return usual.isMeantToExpire(Expectation.NONE) || usual.mayBeLeader() ? new Usage() : usual;
    }

    /** Returns whether the holder's threads may take turns, although this reader came too late to see that. */
    public boolean mayQueueBehindItself() {
        return pattern.recollection().standsInAt(grant.atNanos()) && usage().doThreadsTakeTurns();
    }

    public boolean isByHand() {
        return grant.isByHand();
    }

    Expectation declared() {
        return declared;
    }

    public PatternAccount pattern() {
        return pattern;
    }

    public Demand demand() {
        return demand;
    }

    public Key key() {
        return key;
    }

    public long fencingToken() {
        return grant.fencingToken();
    }

    /** Returns whether the key's state shows this hold. */
    public boolean isOf(ReportedKey state) {
        return state.holder() != null && state.holder().fencingToken() == fencingToken();
    }

    public Client client() {
        return grant.client().current();
    }

    public long leaseEndsNanos() {
        return grant.atNanos() + grant.leaseNanos();
    }

    public long grantedNanos() {
        return grant.atNanos();
    }

    /** Returns what this hold has cost others, directly or through chains. A leader's time in office does not count. */
    public Cost cost() {
        return hasLeftOffice() ? totalCost().beyond(costInOffice) : totalCost();
    }

    private Cost totalCost() {
        return new Cost(failed, demand.refusedTries(), causedNanos, demand.polledNanos());
    }

    /** Returns when the first request of {@link #cost} failed, or {@link Long#MAX_VALUE} if that is unknown. */
    public long firstFailedNanos() {
        return hasLeftOffice() && costInOffice.failed() > 0 ? Long.MAX_VALUE : firstFailedNanos;
    }

    /** Returns the instant from which {@link #cost} counts. */
    long costlySinceNanos() {
        return hasLeftOffice() ? Math.max(grant.atNanos(), client().disconnectedNanos()) : grant.atNanos();
    }

    private boolean hasLeftOffice() {
        return client().isDisconnected() && !costInOffice.equals(Cost.NONE);
    }
}
