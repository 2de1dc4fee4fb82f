package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.Harm;
import io.ticketing.app.operations.analysis.account.Item;
import io.ticketing.app.operations.analysis.attribution.Charges;
import io.ticketing.app.operations.analysis.attribution.HoldRecord;
import io.ticketing.app.operations.analysis.attribution.PatternAccount;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternActivity;
import io.ticketing.app.operations.analysis.usage.TypicalHold;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds harm that is charged to holds which take longer than they used to, on most clients. */
final class SlowdownCheck implements Check {
    private static final int FACTOR = 2;
    private static final int MIN_HOLDS = 5;
    private static final int OUTLIER_FACTOR = 10;
    private static final int MIN_OUTLIERS = 3;
    private static final double MIN_SHARE = 0.6;

    /** Waits that are merely longer than usual may be chance, so then the holds must show more. */
    private static final int CLEAR_FACTOR = 4;

    /** This many clients do not hang at once unless something that they share has stopped. */
    private static final int STALLED_CLIENTS = 3;

    private static final long STALL_NANOS = 5 * SECOND;

    private record Case(
            PatternAccount account,
            long sinceNanos,
            Charges charges,
            long holdNanos,
            long usualNanos,
            List<Client> clients,
            String sentence) {}

    @Override
    public FindingKind kind() {
        return FindingKind.SLOWDOWN;
    }

    @Override
    public long lingerNanos() {
        return 15 * SECOND;
    }

    @Override
    public void examine(CheckRound now) {
        Map<PatternActivity, List<BlockedGrant>> blocked = now.blockedGrants()
                .collect(Collectors.groupingBy(grant -> grant.hold().pattern()));
        List<Case> cases = now.unexplainedPatterns().stream()
                .flatMap(account -> account
                        .harm()
                        .flatMap(harm -> slowed(account, harm))
                        .or(() -> stalled(account, blocked.getOrDefault(account.activity(), List.of()), now))
                        .stream())
                .sorted(Comparator.comparingLong(each -> -each.charges().totalNanos()))
                .toList();
        if (!cases.isEmpty()) {
            report(cases, now);
        }
    }

    private static Optional<Case> slowed(PatternAccount account, Harm harm) {
        if (!harm.isIncident() || account.isHeldUpByOthers()) {
            return Optional.empty();
        }
        return harm.usual()
                .filter(usual -> usual.get(Item.RELEASES) >= MIN_HOLDS)
                .flatMap(
                        usual -> account.periodsOf(harm).stream()
                                .flatMap(sinceNanos -> slowed(
                                        account,
                                        sinceNanos,
                                        usual.meanHoldNanos(),
                                        harm.isLarge() ? FACTOR : CLEAR_FACTOR)
                                        .stream())
                                .findFirst()
                                .or(() -> slowedAtTimes(account, harm, usual.meanHoldNanos())));
    }

    private static Optional<Case> slowed(PatternAccount account, long sinceNanos, long usualNanos, int factor) {
        long limitNanos = Math.max(factor * usualNanos, account.declaredHoldNanos());
        List<HoldRecord> released = account.releasedSince(sinceNanos);
        List<HoldRecord> slow =
                released.stream().filter(hold -> hold.heldNanos() > limitNanos).toList();
        long holdNanos = HoldRecord.medianNanos(released);
        Charges charges = account.chargesSince(sinceNanos);
        boolean isGeneral = slow.size() >= MIN_HOLDS
                && holdNanos > limitNanos
                && 2 * hostsOf(slow) > hostsOf(released)
                && charges.shareOf(hold -> hold.heldNanos() > limitNanos) >= MIN_SHARE;
        return isGeneral
                ? Optional.of(new Case(
                        account,
                        sinceNanos,
                        charges,
                        holdNanos,
                        usualNanos,
                        slow.stream().map(HoldRecord::client).distinct().toList(),
                        "slowdown"))
                : Optional.empty();
    }

    /** Finds a few very long holds among ordinary ones, when they do not all come from one of several clients. */
    private static Optional<Case> slowedAtTimes(PatternAccount account, Harm harm, long usualNanos) {
        long limitNanos = Math.max(OUTLIER_FACTOR * usualNanos, account.declaredHoldNanos());
        long sinceNanos = account.periodsOf(harm).getFirst();
        Charges all = account.chargesSince(sinceNanos);
        Charges slow = all.where(hold -> hold.isReleased() && hold.heldNanos() > limitNanos);
        // The holds of one chain are all long at once, and count as one.
        long moments = slow.holds().stream()
                .mapToLong(hold -> hold.untilNanos() / STALL_NANOS)
                .distinct()
                .count();
        // The ordinary holds bear the waiting while each queue drains, so the long ones need only half the share.
        boolean isCause = harm.isLarge()
                && moments >= MIN_OUTLIERS
                && slow.totalNanos() >= MIN_SHARE / 2 * all.totalNanos()
                && slow.clients().size() >= Math.min(2, all.clients().size());
        return isCause
                ? Optional.of(new Case(
                        account,
                        sinceNanos,
                        slow,
                        HoldRecord.medianNanos(slow.holds()),
                        usualNanos,
                        slow.clients(),
                        "slowdown.some"))
                : Optional.empty();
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
                        && !grant.isWithinUsualTime())
                .filter(grant -> grant.client().isConcurrent() || grant.client().openWaits() == 0)
                .toList();
        List<Client> clients =
                stuck.stream().map(BlockedGrant::client).distinct().toList();
        Optional<BlockedGrant> oldest = stuck.stream()
                .filter(HangingHolderCheck::isOverdue)
                .max(Comparator.comparingLong(BlockedGrant::heldNanos));
        if (clients.size() < STALLED_CLIENTS || oldest.isEmpty()) {
            return Optional.empty();
        }
        TypicalHold usual = oldest.get().profile().typicalHold().orElseThrow();
        long sinceNanos = oldest.get().holder().grantedNanos();
        Charges charges = account.chargesSince(sinceNanos);
        boolean othersWork = account.releasedSince(Math.min(now.nanos(), sinceNanos + STALL_NANOS)).stream()
                .anyMatch(hold -> !usual.isExceeded(FACTOR, hold.heldNanos()));
        return othersWork || charges.holds().isEmpty()
                ? Optional.empty()
                : Optional.of(new Case(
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
        List<PatternAccount> accounts = cases.stream().map(Case::account).toList();
        List<Object> subjects =
                accounts.stream().map(account -> account.activity().subject()).toList();
        Symptom symptom = new Symptom(
                        kind(),
                        "",
                        Severity.WARNING,
                        cases.stream().mapToLong(Case::sinceNanos).min().orElseThrow())
                .withSubject(subjects.getFirst())
                .allKeysOf(worst.account().activity().pattern())
                .keys(cases.stream()
                        .flatMap(each -> each.charges().keys().stream())
                        .toList())
                .clients(worst.clients())
                .withIntensity((double) worst.holdNanos() * cases.size())
                .addSentence(
                        worst.sentence(),
                        subjects.getFirst(),
                        FindingMessage.span(worst.holdNanos()),
                        FindingMessage.span(worst.usualNanos()),
                        worst.clients().size())
                .seconds("holdSeconds", worst.holdNanos())
                .seconds("usualHoldSeconds", worst.usualNanos())
                .count("patterns", cases.size())
                .withAdvice(new NextStep.ShowPattern(worst.account().activity().pattern()), "slowdown.advice")
                .chart(() -> now.harmChart(
                        accounts.stream().map(PatternAccount::ledger).toList()));
        if (cases.size() > 1) {
            symptom.addSentence("slowdown.also", subjects.subList(1, subjects.size()));
        }
        worst.account()
                .harm()
                .filter(harm -> harm.level() == Harm.Level.FAILURES || harm.level() == Harm.Level.REFUSALS)
                .ifPresent(harm -> DegradedCheck.describe(symptom, harm, subjects.getFirst()));
        long longestNanos = cases.stream().mapToLong(Case::holdNanos).max().orElseThrow();
        now.reportPatterns(symptom, accounts, grant -> grant.heldNanos() <= CLEAR_FACTOR * longestNanos);
    }
}
