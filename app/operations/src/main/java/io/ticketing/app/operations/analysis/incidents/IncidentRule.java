package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.account.Charges;
import io.ticketing.app.operations.analysis.account.Cut;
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
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The rule for lasting harm, asked of the account at one instant of the local monotonic clock. docs/monitoring.md states
 * it in words.
 */
final class IncidentRule {
    private static final double PATTERN_SHARE = 0.01;

    /** Among many keys or hosts one is always the unluckiest, so its share of failures must be larger. */
    private static final double NARROW_SHARE = 0.1;

    /** A person who is woken cannot act sooner than this. */
    private static final long REACTION_NANOS = TimeUnit.SECONDS.toNanos(90);

    /** After an outage, the requests that it has held back come all at once. */
    private static final double MIN_SERVED_SHARE = 0.9;

    private final Account account;
    private final LockTracker tracker;
    private final Predicate<PatternAccount> hasIncident;
    private final long nowNanos;
    private final Map<PatternAccount, Suffering> found = new LinkedHashMap<>();

    IncidentRule(Account account, LockTracker tracker, Predicate<PatternAccount> hasIncident, long nowNanos) {
        this.account = account;
        this.tracker = tracker;
        this.hasIncident = hasIncident;
        this.nowNanos = nowNanos;
    }

    /** Returns the worst harm of each pattern that is enough to begin its incident, or to keep it open. */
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
                - (hasIncident.test(cut.patternAccount()) ? HurtRequests.WINDOW_NANOS : 3 * HurtRequests.SLICE_NANOS);
        if (cut.ledger().lastHurtNanos() > notBeforeNanos
                && cut.ledger().total().harmfulFailures() > 1) {
            offer(
                    cut.patternAccount(),
                    () -> requestsOf(cut, cut.patternAccount().ledger()).failures(minShare));
        }
    }

    private void failuresOf(HostAccounts.Failure last) {
        PatternAccount pattern = account.patterns().of(last.key());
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
        return hasIncident.test(pattern) ? HurtRequests.Mark.GO_ON : HurtRequests.Mark.BEGIN;
    }

    /** Takes the first harm of a pattern that is present, or else the one that was seen last. */
    private void offer(PatternAccount pattern, Supplier<Optional<Suffering>> search) {
        Suffering known = found.get(pattern);
        if (known == null || !known.isPresentAt(nowNanos)) {
            search.get()
                    .filter(harm -> known == null || harm.lastNanos() > known.lastNanos())
                    .filter(harm -> hasIncident.test(pattern) || isWorthWaking(pattern, harm))
                    .ifPresent(harm -> found.put(pattern, withHolder(pattern, harm)));
        }
    }

    private boolean isWorthWaking(PatternAccount pattern, Suffering harm) {
        if (harm.measure() instanceof Measure.Overlong) {
            return true;
        }
        return nowNanos - harm.lastNanos() < 2 * HurtRequests.SLICE_NANOS
                && tracker.coverage().servedShare(nowNanos - REACTION_NANOS, nowNanos) >= MIN_SERVED_SHARE
                && !healsInTime(pattern, harm);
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

    /** Returns whether the harm comes from holds that a failover or a restart has left behind. */
    boolean isFaultOfService(PatternAccount pattern, Suffering harm) {
        Predicate<Key> isStranded = key ->
                account.chargedHoldOf(key).filter(ChargedHold::isStranded).isPresent();
        return harm.key().filter(isStranded).isPresent()
                || chargesOf(pattern, harm).shareOf(hold -> hold.isRunning() && isStranded.test(hold.key()))
                        >= Charges.MOST;
    }

    /** The root of a chain is blamed rather than the holder that waits for it. An only host stands out from nobody. */
    private Suffering withHolder(PatternAccount pattern, Suffering harm) {
        Optional<String> host = chargesOf(pattern, harm)
                .by(hold -> hold.client().host())
                .stream()
                .findFirst()
                .filter(most -> most.share() >= Charges.MOST)
                .map(Charges.Share::of)
                .filter(most -> pattern.clientsSince(nowNanos - HurtRequests.WINDOW_NANOS)
                        .anyMatch(other -> !other.host().equals(most)));
        return harm.measure() instanceof Measure.Overlong
                ? harm
                : host.map(harm::behind).orElse(harm);
    }

    Charges chargesOf(PatternAccount pattern, Suffering harm) {
        return harm.key().map(account::cutOf).orElse(pattern).chargesSince(harm.sinceNanos());
    }
}
