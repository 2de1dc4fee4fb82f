package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.account.Charges;
import io.ticketing.app.operations.analysis.account.Culprits;
import io.ticketing.app.operations.analysis.account.Cut;
import io.ticketing.app.operations.analysis.account.HostAccounts;
import io.ticketing.app.operations.analysis.account.KeyAccount;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.analysis.ledger.Bar;
import io.ticketing.app.operations.analysis.ledger.Bursts;
import io.ticketing.app.operations.analysis.ledger.Harm;
import io.ticketing.app.operations.analysis.ledger.HarmReader;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.platform.log.Gate;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The rule for lasting harm, asked of the account at one instant of the local monotonic clock. docs/monitoring.md states
 * it in words, and docs/diagnosis-reference.md has the details.
 */
final class IncidentRule {
    /** After an outage, the requests that it has held back come all at once. */
    private static final double MIN_SERVED_SHARE = 0.9;

    private final Account account;
    private final Map<PatternAccount, OpenIncident> open;
    private final long nowNanos;
    private final HealingHarm healing;
    private final Map<PatternAccount, Suffering> found = new LinkedHashMap<>();

    IncidentRule(Account account, Map<PatternAccount, OpenIncident> open, long nowNanos) {
        this.account = account;
        this.open = open;
        this.nowNanos = nowNanos;
        this.healing = new HealingHarm(account, nowNanos);
    }

    /** Returns a harm of each pattern that is enough to begin its incident, or to keep it open. Failures come first. */
    Map<PatternAccount, Suffering> find(Predicate<Key> isHolderDead) {
        PatternAccounts patterns = account.patterns();
        StoppedWork work = new StoppedWork(account, account.tracker(), nowNanos);
        patterns.all().forEach(this::failuresOf);
        account.keys().all().stream()
                .filter(this::mayStandOut)
                .sorted(Comparator.comparingDouble(KeyAccount::weightNanos).reversed())
                .forEachOrdered(this::failuresOf);
        account.hosts().failuresSince(nowNanos - Bar.WINDOW_NANOS).forEach(this::failuresOf);
        work.overlongHolds().forEach(harm -> offer(patterns.of(harm.key().orElseThrow()), () -> Optional.of(harm)));
        account.chargedHolds().forEach(hold -> offer(hold.pattern(), () -> work.behind(hold, isHolderDead)));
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

    private void failuresOf(Cut cut) {
        // Only harm that is still present can begin an incident.
        long notBeforeNanos =
                nowNanos - (open.containsKey(cut.patternAccount()) ? Bar.WINDOW_NANOS : 3 * Bar.SLICE_NANOS);
        if (cut.ledger().lastHurtNanos() > notBeforeNanos
                && cut.ledger().total().unexpected().failures() > 1) {
            HarmReader reader = readerOf(cut, false);
            offer(
                    cut.patternAccount(),
                    () -> reader.failures().map(harm -> sufferingOf(cut, harm)).or(() -> burstsOf(cut, reader)));
        }
    }

    /** The end of a long incident looks like its last burst, and must not keep it open. */
    private Optional<Suffering> burstsOf(Cut cut, HarmReader reader) {
        OpenIncident incident = open.get(cut.patternAccount());
        return cut instanceof PatternAccount && (incident == null || !incident.isPaged() || incident.isInBursts())
                ? Bursts.find(reader).map(bursts -> Suffering.of(subjectOf(cut), bursts))
                : Optional.empty();
    }

    private void failuresOf(HostAccounts.Failure last) {
        // A host's ledger covers all its patterns, and must not page a second time for harm that is already known.
        PatternAccount pattern = Stream.concat(open.keySet().stream(), found.keySet().stream())
                .filter(known ->
                        known.failed().since(nowNanos - Bar.WINDOW_NANOS).contains(last.host()))
                .findFirst()
                .orElseGet(() -> account.patterns().of(last.key()));
        Ledger ledger = account.hosts().of(last.host());
        HarmReader reader = new HarmReader(
                last.host(), ledger, pattern.ledger(), barOf(pattern, false), 0, Long.MIN_VALUE, nowNanos);
        offer(
                pattern,
                () -> reader.failures().map(harm -> Suffering.of(new Subject.OfAddress(last.host()), harm, ledger)));
    }

    private void delaysOf(Cut cut) {
        PatternAccount pattern = cut.patternAccount();
        Tally recent = cut.ledger().since(nowNanos - Bar.WINDOW_NANOS, nowNanos);
        if (recent.unexpected().waitedNanos() >= Bar.SLICE_NANOS) {
            offer(pattern, () -> readerOf(cut, true).waits().map(harm -> sufferingOf(cut, harm)));
        }
        if (cut.equals(pattern)
                && pattern.doRefusalsHurt()
                && (recent.meanHoldNanos() > cut.declaredHoldNanos()
                        || recent.get(Item.EXPIRIES) > recent.get(Item.INTENDED_EXPIRIES))) {
            offer(pattern, () -> readerOf(cut, true).polling().map(harm -> sufferingOf(cut, harm)));
        }
    }

    private HarmReader readerOf(Cut cut, boolean forDelays) {
        return cut.harmReader(barOf(cut.patternAccount(), forDelays), Long.MIN_VALUE, nowNanos);
    }

    private static Suffering sufferingOf(Cut cut, Harm harm) {
        return Suffering.of(subjectOf(cut), harm, cut.ledger());
    }

    private static Subject subjectOf(Cut cut) {
        return cut.subject() instanceof Key key
                ? new Subject.OfKey(key)
                : new Subject.OfPattern(cut.patternAccount().pattern());
    }

    /** A delay that has not paged yet does not make it easier for other harm to page. */
    private Bar barOf(PatternAccount pattern, boolean isDelay) {
        OpenIncident incident = open.get(pattern);
        return incident != null && (isDelay || incident.isPaged()) ? Bar.OPEN_INCIDENT : Bar.INCIDENT;
    }

    /** Takes the first harm of a pattern that is present, or else the one that was seen last. */
    private void offer(PatternAccount pattern, Supplier<Optional<Suffering>> search) {
        Suffering known = found.get(pattern);
        if (known == null || !known.isPresentAt(nowNanos)) {
            search.get()
                    .filter(harm -> known == null || harm.lastNanos() > known.lastNanos())
                    .filter(harm -> barOf(pattern, harm.measure().isOnlyDelay()) == Bar.OPEN_INCIDENT
                            || isWorthWaking(pattern, harm))
                    .ifPresent(harm -> found.put(pattern, withHolder(pattern, harm)));
        }
    }

    private boolean isWorthWaking(PatternAccount pattern, Suffering harm) {
        if (harm.measure() instanceof Measure.Overlong) {
            return true;
        }
        Gate gate = new Gate("incident", pattern.subject());
        double served = account.tracker().coverage().servedShare(nowNanos - HealingHarm.REACTION_NANOS, nowNanos);
        return gate.passes(nowNanos - harm.lastNanos() < 2 * Bar.SLICE_NANOS, "the harm has stopped")
                && gate.passes(served >= MIN_SERVED_SHARE, "the server has just had an outage")
                && gate.passes(!healing.heals(pattern, harm, chargesOf(pattern, harm)), "the harm heals by itself");
    }

    /**
     * Returns whether the harm comes from a limit of the whole server, or from holds that a failover or a restart has left
     * behind.
     */
    boolean isFaultOfService(PatternAccount pattern, Suffering harm, boolean isAtLimit) {
        Tally recent = pattern.ledger().since(harm.sinceNanos(), nowNanos);
        if (isAtLimit
                && (harm.measure() instanceof Measure.RefusedConnections
                        || recent.get(Item.BUSY) > recent.unexpected().timeouts())) {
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
        PatternAccount source = pattern.sourceOf(charges).patternAccount();
        return Culprits.find(source, charges, harm.sinceNanos(), nowNanos)
                .flatMap(Culprits::host)
                .map(harm::behind)
                .orElse(harm);
    }

    /** Returns the hosts that have suffered this harm in its last minute, the worst first. A culprit counts only if it suffers alone. */
    List<String> sufferersOf(PatternAccount pattern, Suffering harm) {
        if (harm.subject() instanceof Subject.OfAddress(String host)) {
            return List.of(host);
        }
        Cut cut = harm.cutIn(account, pattern);
        List<String> hosts = (harm.measure() instanceof Measure.Failures ? cut.failed() : cut.delayed())
                .since(harm.lastNanos() - Suffering.PRESENT_NANOS);
        return hosts.size() < 2
                ? hosts
                : hosts.stream().filter(host -> !host.equals(harm.holder())).toList();
    }

    Charges chargesOf(PatternAccount pattern, Suffering harm) {
        return harm.cutIn(account, pattern).chargesSince(harm.sinceNanos());
    }
}
