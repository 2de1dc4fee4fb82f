package io.ticketing.app.operations.analysis.usage;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.ledger.LearnedPeriod;
import io.ticketing.app.operations.analysis.ledger.Plausible;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.observer.proto.UsualLease;
import io.ticketing.protocol.Key;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * How the keys of one pattern that have about the same lease are taken and given up, and the {@link KeyUse} that
 * follows from it. A key's name plays no part. This class is not thread-safe.
 */
public final class Usage {
    private static final int SAMPLE = 100;

    /** Markers are ever new keys. Fewer keys than this may be jobs that are left to expire. */
    private static final int MANY_KEYS = 5;

    /** One or two releases or expiries may be exceptions. */
    private static final int ENOUGH = 3;

    /** What has happened this often is how the application works, and not a single batch or an accident. */
    private static final int RULE = 10;

    /** This is below 100, because an operator or a script may now and then wait for a key that is otherwise tried. */
    private static final int MIN_PERCENT_TRIED = 90;

    /** Even markers are sometimes released, so releases count as rare below one in this many grants. */
    private static final int GRANTS_PER_RARE_RELEASE = 3;

    private static final int MAX_TOKENS = 32;

    /** No shorter hold is taken for a hang, so none contradicts the usual hold. */
    private static final long MIN_DUE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int DUE_FACTOR = 3;

    private final HoldTimes holds = new HoldTimes(SAMPLE);
    private final Set<Key> someKeys = new LinkedHashSet<>();
    private final Terms terms = new Terms();

    /** A hold can outlast the process that has counted it, and whoever starts from the journal must not count it again. */
    private final Set<Long> standbyTokens = BoundedMap.newSet(MAX_TOKENS, false);

    private final Set<Long> termTokens = BoundedMap.newSet(MAX_TOKENS, false);
    private final Doubt doubt = new Doubt();
    private LearnedPeriod learned = LearnedPeriod.NONE;
    private boolean isInJournal;
    private boolean doThreadsTakeTurns;
    private long grants;
    private long secondsWithGrants;
    private long lastGrantSecond = Long.MIN_VALUE;
    private long tries;
    private long releases;
    private long expiries;
    private long holdsWithStandbys;
    private long renewals;

    private long longestWorkNanos;
    private boolean refusesItsHolder;
    private boolean wasQueuedFor;

    /** Grants do not show the requests that still wait. One waiter may be an operator, but several show a mutex. */
    private boolean hadSeveralWaiters;

    /** Once keys were released as a rule, missing releases are a fault and no sign of another use. */
    private boolean wasReleasedAsARule;

    public void granted(Key key, boolean wasWillingToWait, long atNanos) {
        if (hasLearned(atNanos)) {
            return;
        }
        doubt.granted(isSeldomReleased() ? Long.MAX_VALUE : dueNanos(), atNanos);
        long second = TimeUnit.NANOSECONDS.toSeconds(atNanos);
        secondsWithGrants += second == lastGrantSecond ? 0 : 1;
        lastGrantSecond = second;
        grants++;
        tries += wasWillingToWait ? 0 : 1;
        if (someKeys.size() < MANY_KEYS) {
            someKeys.add(key);
        }
    }

    void released(long heldNanos, boolean wasHarmless, long atNanos) {
        if (hasLearned(atNanos)) {
            return;
        }
        releases++;
        doubt.ended(!isSeldomReleased() && heldNanos <= dueNanos(), atNanos);
        wasReleasedAsARule |= releases >= RULE && 2 * releases > grants;
        longestWorkNanos = Math.max(longestWorkNanos, heldNanos);
        holds.add(heldNanos, wasHarmless, atNanos);
    }

    /** Returns whether the journal's values already include what happened at this instant. */
    public boolean hasLearned(long atNanos) {
        return learned.contains(atNanos);
    }

    public void expired(long atNanos) {
        expiries++;
        doubt.ended(isSeldomReleased(), atNanos);
    }

    private long dueNanos() {
        return holds.typical()
                .map(usual -> Math.max(MIN_DUE_NANOS, DUE_FACTOR * usual.p90Nanos()))
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Returns whether the journal keeps values alive that the last holds contradict. Without it, a new reader would know only
     * those holds. So no release may rest on these values.
     */
    public boolean isInDoubt() {
        return isInJournal && doubt.exists();
    }

    /** Returns whether the values have been contradicted for so long that a new reader does better without them. */
    boolean isOutdatedAt(long nowNanos) {
        return doubt.ageAt(nowNanos) > LearnedPeriod.OUTDATED_AFTER_NANOS;
    }

    /** Records a grant to a client whose threads hand keys to each other. */
    public void noteThreadsTakeTurns() {
        doThreadsTakeTurns = true;
    }

    public boolean doThreadsTakeTurns() {
        return doThreadsTakeTurns;
    }

    /** Records a hold for which other clients have steadily waited or polled. */
    public void noteStandbys(long fencingToken, long atNanos) {
        holdsWithStandbys += !hasLearned(atNanos) && standbyTokens.add(fencingToken) ? 1 : 0;
    }

    /** Records a hold that looked like a leader's term of office. */
    public void noteTerm(long fencingToken, long atNanos) {
        if (!hasLearned(atNanos) && termTokens.add(fencingToken)) {
            terms.addTerm();
        }
    }

    /**
     * Records that a holder has handed the key to itself. That is one long term if others keep trying the key, and have
     * never been served.
     */
    public void noteRenewal(boolean isPolledInVain) {
        if (isPolledInVain && (terms.areUncontradicted() || terms.prevail())) {
            holdsWithStandbys++;
            terms.addTerm();
            renewals++;
        }
    }

    /** Records a hold that has ended without looking like a term. */
    public void noteShortHold(Client holder) {
        terms.addShortHold(holder);
    }

    /** Returns whether all holds so far could have been terms, so that their lengths say nothing yet. */
    public boolean mayBeLeader() {
        return hasStandbys() && terms.areUncontradicted();
    }

    /** Records that a client tried a key that it held itself. A leader knows that it leads, and does not do that. */
    public void noteRefusedHolder() {
        refusesItsHolder = true;
    }

    /** Returns the use that the traffic shows, or empty if it shows none yet. */
    public Optional<KeyUse> use() {
        if (isLeader()) {
            return Optional.of(KeyUse.LEADER);
        }
        if (mayBeLeader()) {
            return Optional.empty();
        }
        if (!isTried()) {
            return releases >= ENOUGH ? Optional.of(KeyUse.MUTEX) : Optional.empty();
        }
        if (isSeldomReleased()
                && !hasStandbys()
                && (someKeys.size() >= MANY_KEYS || (refusesItsHolder && expiries > 0))) {
            return Optional.of(KeyUse.MARKER);
        }
        return releases + expiries > 0 ? Optional.of(hadSeveralWaiters ? KeyUse.MUTEX : KeyUse.JOB) : Optional.empty();
    }

    /** Returns whether the holder keeps handing the key to itself while others stand by. */
    public boolean isRenewed() {
        return renewals > 0 && holds.typical().filter(TypicalHold::isWellKnown).isPresent();
    }

    public boolean isLeader() {
        return hasStandbys() && terms.prevail();
    }

    /** Returns whether the leases of these keys are meant to end without a release. */
    public boolean isMeantToExpire(Expectation declared) {
        return declared.use()
                .or(this::use)
                .map(use -> use != KeyUse.MUTEX && (use != KeyUse.JOB || isSeldomReleased()))
                .orElse(false);
    }

    /** Returns whether most holds have other clients that stand by to take over. */
    public boolean hasStandbys() {
        return !refusesItsHolder && holdsWithStandbys > 0 && 3 * holdsWithStandbys >= grants;
    }

    /** Returns whether the keys are nearly always taken without waiting. */
    public boolean isTried() {
        return grants > 0 && 100 * tries >= MIN_PERCENT_TRIED * grants;
    }

    /** Returns whether nothing shows that holders mean to release these keys. A marker may be released after an error. */
    public boolean isSeldomReleased() {
        return !wasReleasedAsARule && GRANTS_PER_RARE_RELEASE * releases < Math.max(1, grants);
    }

    /** Returns whether the keys may be meant to outlast their holders, so that no finding may offer to release them. */
    public boolean mayBeMarker(Expectation declared) {
        return looksLikeMarker(declared)
                || (declared.isEmpty() && isInDoubt() && (isTried() || someKeys.size() >= MANY_KEYS) && !isLeader());
    }

    /** Does the same as {@link #mayBeMarker}, but ignores the latest holds, which may be a crash loop's. */
    public boolean looksLikeMarker(Expectation declared) {
        return declared.use()
                .map(use -> use == KeyUse.MARKER || (use == KeyUse.JOB && isSeldomReleased()))
                .orElseGet(() -> (isTried() || leavesNewKeys() || (grants == 0 && !wasQueuedFor))
                        && isSeldomReleased()
                        && !isLeader());
    }

    /**
     * Returns whether ever new keys are taken and left. With a wait, that is either a leak or markers from a library that
     * always waits. A batch that is still at work looks the same.
     */
    public boolean leavesNewKeys() {
        return isSeldomReleased() && someKeys.size() >= MANY_KEYS && secondsWithGrants >= RULE;
    }

    /** Returns whether new keys are left and few of them are waited for, which rules out the leaders of shards. */
    public boolean pilesUp() {
        return leavesNewKeys() && !hasStandbys();
    }

    public void noteQueue(int waiters) {
        hadSeveralWaiters |= waiters > 1;
        wasQueuedFor = true;
    }

    /** Returns whether most holds end by their lease. One or two expiries are not enough, because they may be crashes. */
    public boolean isLeftToExpire() {
        return isSeldomReleased() && expiries >= ENOUGH;
    }

    /** Returns the longest time from a grant to its holder's release that no outage has delayed. */
    public long longestWorkNanos() {
        return longestWorkNanos;
    }

    public long releases() {
        return releases;
    }

    public long grants() {
        return grants;
    }

    Optional<TypicalHold> typicalHold() {
        return holds.typical();
    }

    void merge(Usage other) {
        holds.merge(other.holds);
        other.someKeys.stream().limit(MANY_KEYS - someKeys.size()).forEach(someKeys::add);
        grants += other.grants;
        secondsWithGrants = Math.max(secondsWithGrants, other.secondsWithGrants);
        tries += other.tries;
        releases += other.releases;
        expiries += other.expiries;
        holdsWithStandbys += other.holdsWithStandbys;
        renewals += other.renewals;
        terms.merge(other.terms);
        standbyTokens.addAll(other.standbyTokens);
        termTokens.addAll(other.termTokens);
        learned = learned.and(other.learned);
        doubt.merge(other.doubt);
        isInJournal |= other.isInJournal;
        doThreadsTakeTurns |= other.doThreadsTakeTurns;
        longestWorkNanos = Math.max(longestWorkNanos, other.longestWorkNanos);
        refusesItsHolder |= other.refusesItsHolder;
        wasQueuedFor |= other.wasQueuedFor;
        hadSeveralWaiters |= other.hadSeveralWaiters;
        wasReleasedAsARule |= other.wasReleasedAsARule;
    }

    /** Returns how much has been seen, to tell which of two usages knows more. */
    long experience() {
        return grants + releases + expiries + holdsWithStandbys;
    }

    UsualLease.Builder forJournal(long nowNanos) {
        isInJournal = true;
        UsualLease.Builder lease = UsualLease.newBuilder()
                .setDoubtedNanos(doubt.ageAt(nowNanos))
                .setThreadsTakeTurns(doThreadsTakeTurns)
                .setHolds(holds.forJournal())
                .setLongestWorkNanos(longestWorkNanos)
                .setGrants(grants)
                .setSecondsWithGrants(secondsWithGrants)
                .setTries(tries)
                .setReleases(releases)
                .setExpiries(expiries)
                .setHoldsWithStandbys(holdsWithStandbys)
                .setRenewals(renewals)
                .addAllStandbyTokens(standbyTokens)
                .addAllTermTokens(termTokens)
                .setRefusesHolder(refusesItsHolder)
                .setQueuedFor(wasQueuedFor)
                .setSeveralWaiters(hadSeveralWaiters)
                .setReleasedAsARule(wasReleasedAsARule);
        someKeys.forEach(key -> lease.addKeys(ByteString.copyFrom(key.bytes())));
        terms.write(lease);
        return lease;
    }

    static Usage recalled(UsualLease lease, LearnedPeriod period) {
        Usage usage = new Usage();
        usage.learned = period;
        usage.isInJournal = true;
        if (lease.getDoubtedNanos() > 0) {
            usage.doubt.raise(period.untilNanos() - Plausible.nanos(lease.getDoubtedNanos()));
        }
        usage.doThreadsTakeTurns = lease.getThreadsTakeTurns();
        usage.holds.merge(HoldTimes.recalled(SAMPLE, lease.getHolds(), period));
        usage.longestWorkNanos = Plausible.nanos(lease.getLongestWorkNanos());
        usage.grants = Plausible.count(lease.getGrants());
        usage.secondsWithGrants = Plausible.count(lease.getSecondsWithGrants());
        usage.tries = Plausible.count(lease.getTries());
        usage.releases = Plausible.count(lease.getReleases());
        usage.expiries = Plausible.count(lease.getExpiries());
        usage.holdsWithStandbys = Plausible.count(lease.getHoldsWithStandbys());
        usage.renewals = Plausible.count(lease.getRenewals());
        usage.standbyTokens.addAll(lease.getStandbyTokensList());
        usage.termTokens.addAll(lease.getTermTokensList());
        usage.refusesItsHolder = lease.getRefusesHolder();
        usage.wasQueuedFor = lease.getQueuedFor();
        usage.hadSeveralWaiters = lease.getSeveralWaiters();
        usage.wasReleasedAsARule = lease.getReleasedAsARule();
        lease.getKeysList().stream()
                .limit(MANY_KEYS)
                .forEach(key -> Plausible.key(key).ifPresent(usage.someKeys::add));
        usage.terms.recall(lease);
        return usage;
    }
}
