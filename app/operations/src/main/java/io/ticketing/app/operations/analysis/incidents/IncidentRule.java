package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.account.Charges;
import io.ticketing.app.operations.analysis.account.Cut;
import io.ticketing.app.operations.analysis.account.HoldRecord;
import io.ticketing.app.operations.analysis.account.HostAccounts;
import io.ticketing.app.operations.analysis.account.KeyAccount;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.protocol.Key;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The rule for lasting harm, asked of the account at one instant of the local monotonic clock. docs/monitoring.md states
 * it in words.
 */
final class IncidentRule {
    private static final double PATTERN_SHARE = 0.01;

    /** Among many keys or hosts one is always the unluckiest, so its share of failures must be larger. */
    private static final double NARROW_SHARE = 0.1;

    /** The holds of healthy hosts differ too, so those of a culprit must be longer by this factor. */
    private static final int CULPRIT_FACTOR = 4;

    private static final int FEW_STALLS = 7;
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(20);

    /** A person who is woken cannot act sooner than this. */
    private static final long REACTION_NANOS = TimeUnit.SECONDS.toNanos(90);

    /** After an outage, the requests that it has held back come all at once. */
    private static final double MIN_SERVED_SHARE = 0.9;

    private final Account account;
    private final LockTracker tracker;
    private final Map<PatternAccount, OpenIncident> open;
    private final long nowNanos;
    private final Map<PatternAccount, Suffering> found = new LinkedHashMap<>();

    IncidentRule(Account account, LockTracker tracker, Map<PatternAccount, OpenIncident> open, long nowNanos) {
        this.account = account;
        this.tracker = tracker;
        this.open = open;
        this.nowNanos = nowNanos;
    }

    /** Returns a harm of each pattern that is enough to begin its incident, or to keep it open. Failures come first. */
    Map<PatternAccount, Suffering> find(Predicate<Key> isHolderDead) {
        PatternAccounts patterns = account.patterns();
        StoppedWork work = new StoppedWork(account, tracker, nowNanos);
        patterns.all().forEach(pattern -> failuresOf(pattern, PATTERN_SHARE));
        account.keys().all().stream()
                .filter(this::mayStandOut)
                .sorted(Comparator.comparingDouble(KeyAccount::weightNanos).reversed())
                .forEachOrdered(key -> failuresOf(key, NARROW_SHARE));
        account.hosts().failuresSince(nowNanos - HurtRequests.WINDOW_NANOS).forEach(this::failuresOf);
        work.overlongHolds().forEach(harm -> offer(patterns.of(harm.key().orElseThrow()), () -> Optional.of(harm)));
        for (ChargedHold hold : account.chargedHolds()) {
            offer(hold.pattern(), () -> work.behind(hold, isHolderDead));
        }
        for (PatternAccount pattern : patterns.all()) {
            offer(pattern, () -> work.displacedIn(pattern));
            delaysOf(pattern);
        }
        account.keys().all().stream().filter(this::mayStandOut).forEach(this::delaysOf);
        return found;
    }

    private boolean mayStandOut(KeyAccount key) {
        return key.patternAccount().hasOtherKeys() && key.weightNanos() >= Tally.FAILURE_NANOS;
    }

    private void failuresOf(Cut cut, double minShare) {
        // Only harm that is still present can begin an incident.
        long notBeforeNanos = nowNanos
                - (open.containsKey(cut.patternAccount()) ? HurtRequests.WINDOW_NANOS : 3 * HurtRequests.SLICE_NANOS);
        if (cut.ledger().lastHurtNanos() > notBeforeNanos
                && cut.ledger().total().harmfulFailures() > 1) {
            offer(cut.patternAccount(), () -> {
                HurtRequests requests = requestsOf(cut, cut.patternAccount().ledger());
                return requests.failures(minShare)
                        .or(() -> cut instanceof PatternAccount ? requests.bursts() : Optional.empty());
            });
        }
    }

    private void failuresOf(HostAccounts.Failure last) {
        // A host's ledger covers all its patterns, and must not page a second time for harm that is already known.
        PatternAccount pattern = Stream.concat(open.keySet().stream(), found.keySet().stream())
                .filter(known -> known.failed()
                        .since(nowNanos - HurtRequests.WINDOW_NANOS)
                        .contains(last.host()))
                .findFirst()
                .orElseGet(() -> account.patterns().of(last.key()));
        Ledger ledger = account.hosts().of(last.host());
        offer(pattern, () -> new HurtRequests(
                        new Subject.OfAddress(last.host()), ledger, pattern.ledger(), markOf(pattern), nowNanos)
                .failures(NARROW_SHARE));
    }

    private void delaysOf(Cut cut) {
        PatternAccount pattern = cut.patternAccount();
        Tally recent = cut.ledger().since(nowNanos - HurtRequests.WINDOW_NANOS, nowNanos);
        if (recent.get(Item.WAITED_NANOS) >= HurtRequests.SLICE_NANOS) {
            // A key that has always had a queue is compared with itself.
            boolean hasOwnUsual = cut.ledger()
                    .usualBefore(nowNanos - HurtRequests.WINDOW_NANOS)
                    .isPresent();
            offer(pattern, () -> requestsOf(cut, hasOwnUsual ? cut.ledger() : pattern.ledger())
                    .waits(cut.declaredHoldNanos()));
        }
        if (cut.equals(pattern) && pattern.doRefusalsHurt() && recent.meanHoldNanos() > cut.declaredHoldNanos()) {
            offer(pattern, () -> requestsOf(cut, cut.ledger()).polling());
        }
    }

    private HurtRequests requestsOf(Cut cut, Ledger ofUsual) {
        Subject subject = cut.subject() instanceof Key key
                ? new Subject.OfKey(key)
                : new Subject.OfPattern(cut.patternAccount().pattern());
        return new HurtRequests(subject, cut.ledger(), ofUsual, markOf(cut.patternAccount()), nowNanos);
    }

    private HurtRequests.Mark markOf(PatternAccount pattern) {
        return open.containsKey(pattern) ? HurtRequests.Mark.GO_ON : HurtRequests.Mark.BEGIN;
    }

    /** Takes the first harm of a pattern that is present, or else the one that was seen last. */
    private void offer(PatternAccount pattern, Supplier<Optional<Suffering>> search) {
        Suffering known = found.get(pattern);
        if (known == null || !known.isPresentAt(nowNanos)) {
            search.get()
                    .filter(harm -> known == null || harm.lastNanos() > known.lastNanos())
                    .filter(harm -> open.containsKey(pattern) || isWorthWaking(pattern, harm))
                    .ifPresent(harm -> found.put(pattern, withHolder(pattern, harm)));
        }
    }

    private boolean isWorthWaking(PatternAccount pattern, Suffering harm) {
        if (harm.measure() instanceof Measure.Overlong) {
            return true;
        }
        return nowNanos - harm.lastNanos() < 2 * HurtRequests.SLICE_NANOS
                && tracker.coverage().servedShare(nowNanos - REACTION_NANOS, nowNanos) >= MIN_SERVED_SHARE
                && !healsInTime(pattern, harm)
                && !isAFewStalls(pattern, harm);
    }

    /** A heavy tail now and then brings a few long holds within minutes, each of which is over before anybody could act. */
    private boolean isAFewStalls(PatternAccount pattern, Suffering harm) {
        if (!(harm.measure() instanceof Measure.Failures) || harm.subject() instanceof Subject.OfAddress) {
            return false;
        }
        Tally recent = pattern.ledger().since(nowNanos - HurtRequests.WINDOW_NANOS, nowNanos);
        List<HoldRecord> stalls = chargesOf(pattern, harm)
                .where(hold -> hold.chargeNanos() >= Tally.FAILURE_NANOS)
                .holds();
        return recent.failureShare() < NARROW_SHARE
                && !recent.has(Item.BUSY)
                && stalls.size() < FEW_STALLS
                && stalls.stream().allMatch(hold -> hold.heldNanos() < STALL_NANOS);
    }

    /** Returns whether the harm comes from the holds with which it began, and their leases are about to end. */
    private boolean healsInTime(PatternAccount pattern, Suffering harm) {
        if (!harm.holder().isEmpty()) {
            return harm.key()
                    .flatMap(account::chargedHoldOf)
                    .filter(hold -> hold.grantedNanos() <= harm.sinceNanos()
                            && hold.leaseEndsNanos() <= nowNanos + REACTION_NANOS)
                    .isPresent();
        }
        return chargesOf(pattern, harm)
                        .shareOf(hold -> !hold.isReleased()
                                && hold.grantedNanos() <= harm.sinceNanos() + HurtRequests.SLICE_NANOS
                                && hold.grantedNanos() + hold.leaseNanos() <= nowNanos + REACTION_NANOS)
                >= Charges.MOST;
    }

    /**
     * Returns whether the harm comes from a limit of the whole server, or from holds that a failover or a restart has left
     * behind.
     */
    boolean isFaultOfService(PatternAccount pattern, Suffering harm, boolean isAtLimit) {
        Tally recent = pattern.ledger().since(harm.sinceNanos(), nowNanos);
        if (isAtLimit
                && (harm.measure() instanceof Measure.RefusedConnections
                        || recent.get(Item.BUSY) > recent.get(Item.TIMEOUTS))) {
            return true;
        }
        Predicate<Key> isStranded = key ->
                account.chargedHoldOf(key).filter(ChargedHold::isStranded).isPresent();
        return harm.key().filter(isStranded).isPresent()
                || chargesOf(pattern, harm).shareOf(hold -> hold.isRunning() && isStranded.test(hold.key()))
                        >= Charges.MOST;
    }

    /** The root of a chain is blamed rather than the holder that waits for it. */
    private Suffering withHolder(PatternAccount pattern, Suffering harm) {
        if (harm.measure() instanceof Measure.Overlong || harm.measure() instanceof Measure.RefusedConnections) {
            return harm;
        }
        Charges charges =
                chargesOf(pattern, harm).where(hold -> hold.untilNanos() >= harm.lastNanos() - Suffering.PRESENT_NANOS);
        return charges.by(hold -> hold.client().host()).stream()
                .findFirst()
                .filter(most -> most.share() >= Charges.MOST)
                .map(Charges.Share::of)
                .filter(host -> holdsLonger(
                        host, charges.where(hold -> hold.client().host().equals(host)), harm))
                .map(harm::behind)
                .orElse(harm);
    }

    /** A host also bears most of the charges if it simply does most of the work. */
    private boolean holdsLonger(String host, Charges its, Suffering harm) {
        HoldRecord worst = Collections.max(its.holds(), Comparator.comparingLong(HoldRecord::chargeNanos));
        List<HoldRecord> ofOthers = worst.pattern().releasedSince(harm.sinceNanos()).stream()
                .filter(hold -> !hold.client().host().equals(host))
                .toList();
        if (ofOthers.isEmpty()) {
            return worst.isRunning() && its.shareOf(HoldRecord::isRunning) >= Charges.MOST;
        }
        long limitNanos = CULPRIT_FACTOR * HoldRecord.medianNanos(ofOthers);
        return its.shareOf(hold -> hold.heldNanos() > limitNanos) >= Charges.MOST
                && ofOthers.stream()
                                .filter(hold -> CULPRIT_FACTOR * hold.heldNanos() > worst.heldNanos())
                                .count()
                        < its.where(hold -> hold.heldNanos() > limitNanos)
                                .holds()
                                .size();
    }

    /** Returns the hosts that have suffered this harm in its last minute, the worst first. A culprit is none of them. */
    List<String> sufferersOf(PatternAccount pattern, Suffering harm) {
        if (harm.subject() instanceof Subject.OfAddress(String host)) {
            return List.of(host);
        }
        Cut cut = harm.key().map(account::cutOf).orElse(pattern);
        return (harm.measure() instanceof Measure.Failures ? cut.failed() : cut.delayed())
                .since(harm.lastNanos() - Suffering.PRESENT_NANOS).stream()
                        .filter(host -> !host.equals(harm.holder()))
                        .toList();
    }

    Charges chargesOf(PatternAccount pattern, Suffering harm) {
        return harm.key().map(account::cutOf).orElse(pattern).chargesSince(harm.sinceNanos());
    }
}
