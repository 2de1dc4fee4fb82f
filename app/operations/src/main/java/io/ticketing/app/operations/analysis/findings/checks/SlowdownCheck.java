package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.Charges;
import io.ticketing.app.operations.analysis.account.Cut;
import io.ticketing.app.operations.analysis.account.HoldRecord;
import io.ticketing.app.operations.analysis.account.KeyAccount;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.account.Stay;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.ledger.Harm;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.usage.TypicalHold;
import io.ticketing.app.operations.platform.log.Gate;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds harm that is charged to holds which take longer than they used to, on most clients. */
final class SlowdownCheck implements Check {
    /** Hold times vary with the load, so their median must have grown by this factor. */
    private static final int FACTOR = 2;

    /** A few long holds of one host may be separate hangs, so it needs more of them than several hosts do. */
    private static final int MIN_HOLDS = 5;

    /** Single holds vary far more than their median, so they must be this many times as long as usual. */
    private static final int OUTLIER_FACTOR = 10;

    private static final int MIN_OUTLIERS = 3;

    /** A hold that has cost this many times as much as other long ones is a hang, and not one of them. */
    private static final int HANG_FACTOR = 20;

    /** Waits that are merely longer than usual may be chance, so then the holds must show more. */
    private static final int CLEAR_FACTOR = 4;

    /** This many clients do not hang at once unless something that they share has stopped. */
    private static final int STALLED_CLIENTS = 3;

    private static final long STALL_NANOS = 5 * SECOND;

    /** The holds of this time are the present ones, which a sentence in the present tense describes. */
    private static final long PRESENT_NANOS = 20 * SECOND;

    private static final String GENERAL = "slowdown";

    private final PerJudgement<Cut, Optional<Case>> known = new PerJudgement<>();
    private final PerJudgement<Cut, Optional<Case>> stillSlow = new PerJudgement<>();
    private final PerJudgement<Cut, Optional<Newcomers.Arrival>> arrivals = new PerJudgement<>();
    private final PerJudgement<Cut, List<HoldRecord>> samples = new PerJudgement<>();
    private final Newcomers newcomers = new Newcomers();

    /** The general slowdowns of the last round. */
    private List<Case> standing = List.of();

    /** The harm of a victim, and the holds of its source that cause it. The two differ if the locks are nested. */
    private record Case(
            Cut victim,
            Cut source,
            long sinceNanos,
            Charges charges,
            long holdNanos,
            long usualNanos,
            List<Client> clients,
            String sentence) {
        /** Returns the holds that are like the slow ones. One that is far longer is a hang. */
        List<HoldRecord> slowHolds(CheckRound now) {
            return Stream.concat(charges.holds().stream(), source.releasedSince(sinceNanos).stream())
                    .filter(hold -> hold.heldNanos() > Math.max(FACTOR * usualNanos, holdNanos / CLEAR_FACTOR)
                            && hold.heldNanos() <= CLEAR_FACTOR * holdNanos)
                    .filter(now.evidenceFor(FindingKind.SLOWDOWN, source))
                    .toList();
        }
    }

    @Override
    public void examine(CheckRound now) {
        newcomers.forgetEnded(now);
        List<Case> cases = new ArrayList<>();
        for (Cut victim : now.unexplainedHarm()) {
            if (cases.stream().noneMatch(wider -> wider.victim().equals(victim.patternAccount()))) {
                Optional<Harm> unusual = victim.harm().filter(Harm::isUnusual);
                known.get(victim, now, () -> unusual.flatMap(harm -> slowed(victim, harm, now)))
                        .ifPresent(cases::add);
            }
        }
        now.blockedGrants()
                .collect(
                        Collectors.groupingBy(grant -> grant.hold().pattern(), LinkedHashMap::new, Collectors.toList()))
                .forEach((pattern, blocked) -> {
                    if (now.causeOf(pattern).isEmpty()
                            && cases.stream().noneMatch(other -> other.victim().equals(pattern))) {
                        stalled(pattern, blocked, now).ifPresent(cases::add);
                    }
                });
        Set<PatternAccount> found =
                cases.stream().map(each -> each.victim().patternAccount()).collect(Collectors.toSet());
        for (Case before : standing) {
            Cut victim = before.victim();
            if (now.causeOf(victim).isEmpty() && !found.contains(victim.patternAccount())) {
                stillSlow.get(victim, now, () -> stillSlow(before, now)).ifPresent(cases::add);
            }
        }
        standing =
                cases.stream().filter(each -> each.sentence().equals(GENERAL)).toList();
        cases.sort(Comparator.comparingLong(each -> -each.charges().totalNanos()));
        now.byApplication(cases, each -> each.source().patternAccount()).forEach(together -> report(together, now));
    }

    /** A slowdown ends when the holds are short again, and not when its harm becomes too thin to be found. */
    private static Optional<Case> stillSlow(Case before, CheckRound now) {
        List<HoldRecord> recent = before.source().releasedSince(now.nanos() - Recurrence.WINDOW_NANOS);
        long present = recent.stream()
                .filter(hold -> hold.untilNanos() >= now.nanos() - PRESENT_NANOS)
                .count();
        List<HoldRecord> newest =
                recent.reversed().stream().limit(Math.max(MIN_HOLDS, present)).toList();
        long holdNanos = HoldRecord.medianNanos(newest);
        boolean isSlow = holdNanos
                > Math.max(FACTOR * before.usualNanos(), before.source().declaredHoldNanos());
        return isSlow && (isHurting(before, now) || now.nanos() - before.sinceNanos() < TimeWindow.HOUR.nanos())
                ? Optional.of(new Case(
                        before.victim(),
                        before.source(),
                        before.sinceNanos(),
                        before.victim().chargesSince(now.nanos() - Recurrence.WINDOW_NANOS),
                        holdNanos,
                        before.usualNanos(),
                        newest.stream().map(HoldRecord::client).distinct().toList(),
                        GENERAL))
                : Optional.empty();
    }

    private static boolean isHurting(Case found, CheckRound now) {
        return !found.sentence().equals(GENERAL)
                || found.victim().harm().isPresent()
                || found.victim().ledger().lastHurtNanos() > now.nanos() - Recurrence.WINDOW_NANOS;
    }

    private static Optional<Case> slowed(Cut victim, Harm harm, CheckRound now) {
        Cut source = victim.sourceOf(victim.chargesSince(harm.sinceNanos()));
        Optional<Long> usual = source.usualHoldBefore(harm.sinceNanos());
        if (!new Gate("slowdown", source.subject()).passes(usual.isPresent(), "the usual hold is not known")) {
            return Optional.empty();
        }
        int factor = harm.isLarge() ? FACTOR : CLEAR_FACTOR;
        return victim.periodsOf(harm).stream()
                .flatMap(sinceNanos -> slowed(victim, source, sinceNanos, usual.orElseThrow(), factor, now).stream())
                .findFirst()
                .or(() -> slowedAtTimes(victim, source, harm, usual.orElseThrow(), now))
                .map(found -> source instanceof KeyAccount
                        ? ofPattern(found, factor, now).orElse(found)
                        : found);
    }

    /** An earlier trouble of another key may hide that the whole pattern has been slow since this key has. */
    private static Optional<Case> ofPattern(Case ofKey, int factor, CheckRound now) {
        PatternAccount all = ofKey.source().patternAccount();
        long sinceNanos = ofKey.slowHolds(now).stream()
                .mapToLong(HoldRecord::grantedNanos)
                .reduce(now.nanos(), Math::min);
        return all.usualHoldBefore(sinceNanos)
                .flatMap(usual -> slowed(all, all, sinceNanos, usual, factor, now))
                .filter(wider -> wider.charges().keys().size() > 1);
    }

    private static Optional<Case> slowed(
            Cut victim, Cut source, long sinceNanos, long usualNanos, int factor, CheckRound now) {
        long limitNanos = Math.max(factor * usualNanos, source.declaredHoldNanos());
        List<HoldRecord> released = source.releasedSince(sinceNanos);
        List<HoldRecord> slow =
                released.stream().filter(hold -> hold.heldNanos() > limitNanos).toList();
        Charges charges = victim.chargesSince(sinceNanos);
        Gate gate = new Gate("general slowdown", source.subject());
        boolean isGeneral = gate.passes(
                        slow.size() >= (hostsOf(slow) > 1 ? MIN_OUTLIERS : MIN_HOLDS)
                                && HoldRecord.medianNanos(released) > limitNanos,
                        "too few holds are far longer than usual")
                && gate.passes(
                        2 * hostsOf(slow) > hostsOf(withoutThoseGone(released, slow, source, now)),
                        "most hosts are still fast")
                && gate.passes(
                        charges.shareOf(hold -> hold.heldNanos() > limitNanos) >= Charges.MOST,
                        "the long holds do not cause most of the waiting");
        if (!isGeneral) {
            return Optional.empty();
        }
        long presentNanos = Math.min(
                now.nanos() - PRESENT_NANOS,
                slow.get(slow.size() - MIN_OUTLIERS).untilNanos());
        long holdNanos = HoldRecord.medianNanos(
                slow.stream().filter(hold -> hold.untilNanos() >= presentNanos).toList());
        List<Client> clients = slow.stream().map(HoldRecord::client).distinct().toList();
        // Some holds are this long by chance, so only one that is like the present ones dates the slowdown.
        long beganNanos = source.dateOf(
                now.evidenceFor(FindingKind.SLOWDOWN, source)
                        .and(hold -> hold.heldNanos() > Math.max(limitNanos, holdNanos / FACTOR)),
                sinceNanos);
        return Optional.of(new Case(victim, source, beganNanos, charges, holdNanos, usualNanos, clients, GENERAL));
    }

    /** Finds a few very long holds among ordinary ones, when they do not all come from one of several clients. */
    private static Optional<Case> slowedAtTimes(Cut victim, Cut source, Harm harm, long usualNanos, CheckRound now) {
        long limitNanos = Math.max(OUTLIER_FACTOR * usualNanos, source.declaredHoldNanos());
        long sinceNanos = victim.periodsOf(harm).getFirst();
        Charges all = victim.chargesSince(sinceNanos);
        Predicate<HoldRecord> isLong =
                now.evidenceFor(FindingKind.SLOWDOWN, source).and(hold -> hold.heldNanos() > limitNanos);
        Charges slow =
                all.where(isLong.and(hold -> hold.isReleased() && hold.pattern().equals(source.patternAccount())));
        // The holds of one chain are all long at once, and count as one. Beside a hang, they do not count.
        List<Charges.Share<Long>> byEnd = slow.by(hold -> hold.untilNanos() / STALL_NANOS);
        long moments = byEnd.stream()
                .filter(one -> one.share() * HANG_FACTOR >= byEnd.getFirst().share())
                .count();
        long holdNanos = HoldRecord.medianNanos(slow.holds());
        // The ordinary holds bear the waiting while each queue drains, so the long ones need only half the share.
        boolean isCause = harm.isLarge()
                && moments >= MIN_OUTLIERS
                && Recurrence.keepComing(slow.where(hold -> hold.heldNanos() <= CLEAR_FACTOR * holdNanos), now)
                && slow.totalNanos() >= Charges.MOST / 2 * all.totalNanos()
                && slow.clients().size() >= Math.min(2, all.clients().size());
        return isCause
                ? Optional.of(new Case(
                        victim,
                        source,
                        source.dateOf(isLong, sinceNanos),
                        slow,
                        holdNanos,
                        usualNanos,
                        slow.clients(),
                        "slowdown.some"))
                : Optional.empty();
    }

    /** A client that was replaced when the slowdown began is no evidence that others are still fast. */
    private static List<HoldRecord> withoutThoseGone(
            List<HoldRecord> released, List<HoldRecord> slow, Cut source, CheckRound now) {
        Set<Client> counted = source.patternAccount().stays(now.nanos()).stream()
                .filter(stay -> !stay.isOver(now.nanos()))
                .map(Stay::client)
                .collect(Collectors.toCollection(HashSet::new));
        slow.forEach(hold -> counted.add(hold.client()));
        return released.stream().filter(hold -> counted.contains(hold.client())).toList();
    }

    /** Any client has a long hold now and then, so one of a general slowdown has several, and mostly such. */
    private static Set<Client> slowClientsOf(Case found) {
        if (!found.sentence().equals(GENERAL)) {
            return Set.copyOf(found.clients());
        }
        Map<Client, List<HoldRecord>> byClient = found.source().releasedSince(found.sinceNanos()).stream()
                .collect(Collectors.groupingBy(HoldRecord::client, HashMap::new, Collectors.toList()));
        long limitNanos = FACTOR * found.usualNanos();
        byClient.values().removeIf(holds -> holds.size() < MIN_OUTLIERS || HoldRecord.medianNanos(holds) <= limitNanos);
        return byClient.keySet();
    }

    private static long hostsOf(List<HoldRecord> holds) {
        return holds.stream().map(hold -> hold.client().host()).distinct().count();
    }

    /** Finds holds that have become so long that none of them has ended yet. Each would look like a hanging holder. */
    private static Optional<Case> stalled(PatternAccount account, List<BlockedGrant> blocked, CheckRound now) {
        List<BlockedGrant> stuck = blocked.stream()
                .filter(grant -> !grant.isHolderGone()
                        && grant.profile().is(KeyUse.MUTEX)
                        && grant.profile().typicalHold().isPresent()
                        && !grant.isWithinUsualTime()
                        && !grant.hold().isStranded()
                        && !now.tree().doesHolderWait(grant.key()))
                .toList();
        List<Client> clients = BlockedGrant.clientsOf(stuck);
        Optional<BlockedGrant> oldest = stuck.stream()
                .filter(grant -> grant.hold().isOverdueAt(now.nanos()))
                .max(Comparator.comparingLong(BlockedGrant::heldNanos));
        if (clients.size() < STALLED_CLIENTS || oldest.isEmpty()) {
            return Optional.empty();
        }
        TypicalHold usual = oldest.get().profile().typicalHold().orElseThrow();
        long sinceNanos = oldest.get().grantedNanos();
        Charges charges = account.chargesSince(sinceNanos);
        boolean othersWork = account.releasedSince(Math.min(now.nanos(), sinceNanos + STALL_NANOS)).stream()
                .anyMatch(hold -> hold.heldNanos() <= usual.longestOrdinaryNanos());
        return othersWork || charges.holds().isEmpty()
                ? Optional.empty()
                : Optional.of(new Case(
                        account,
                        account,
                        sinceNanos,
                        charges,
                        oldest.get().heldNanos(),
                        usual.medianNanos(),
                        clients,
                        "slowdown.stalled"));
    }

    private void report(List<Case> cases, CheckRound now) {
        Case worst = cases.getFirst();
        List<Cut> victims = cases.stream().map(Case::victim).toList();
        List<Cut> sources = cases.stream().map(Case::source).toList();
        List<Object> subjects = sources.stream().map(Cut::subject).distinct().toList();
        KeyPattern identity =
                now.identityAmong(FindingKind.SLOWDOWN, sources.stream().map(Cut::patternAccount));
        Severity severity = cases.stream().anyMatch(each -> isHurting(each, now)) ? Severity.WARNING : Severity.NOTICE;
        long sinceNanos = cases.stream().mapToLong(Case::sinceNanos).min().orElseThrow();
        Symptom symptom = new Symptom(FindingKind.SLOWDOWN, identity, severity, sinceNanos)
                .about(worst.source())
                .keys(cases.stream()
                        .flatMap(each -> each.charges().keys().stream())
                        .toList())
                .clients(worst.clients())
                .seenIn(cases.stream()
                        .flatMap(each -> samples.get(each.victim(), now, () -> each.slowHolds(now)).stream()))
                .withIntensity((double) worst.holdNanos() * cases.size())
                .addSentence(
                        worst.sentence(),
                        subjects.getFirst(),
                        FindingMessage.span(worst.holdNanos()),
                        FindingMessage.span(worst.usualNanos()),
                        worst.clients().size())
                .seconds("holdSeconds", worst.holdNanos())
                .seconds("usualHoldSeconds", worst.usualNanos())
                .count("patterns", subjects.size())
                .withAdvice(NextStep.lookAt(worst.source()), "slowdown.advice");
        PatternAccount pattern = worst.source().patternAccount();
        arrivals.get(worst.source(), now, () -> newcomers.of(pattern, slowClientsOf(worst), worst.sinceNanos(), now))
                .ifPresent(arrival -> symptom.addSentence(
                                arrival.hasReplacedAll() ? "slowdown.replaced" : "slowdown.new",
                                FindingMessage.time(arrival.nanos()))
                        .withAdvice("slowdown.advice.new"));
        if (subjects.size() > 1) {
            symptom.addSentence("slowdown.also", subjects.subList(1, subjects.size()));
        }
        DegradedCheck.describeVictim(symptom, worst.victim(), worst.source());
        long longestNanos = cases.stream().mapToLong(Case::holdNanos).max().orElseThrow();
        now.reportHarm(symptom, victims, sources, grant -> grant.heldNanos() <= CLEAR_FACTOR * longestNanos);
    }
}
