package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.Charges;
import io.ticketing.app.operations.analysis.account.Cut;
import io.ticketing.app.operations.analysis.account.HoldRecord;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.ledger.Harm;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.usage.Usage;
import io.ticketing.app.operations.platform.log.Gate;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Finds patterns whose waiting is charged to holds that ended by their leases, again and again. */
final class UnreleasedLocksCheck implements Check {
    /** If the expired holds bear less of the charges, they are not the main reason for the waiting. */
    private static final double MIN_SHARE = 0.5;

    private static final long MIN_CHARGE_NANOS = 5 * SECOND;

    /** The locks that a client takes within this time belong to one piece of work. */
    private static final long TOGETHER_NANOS = 2 * SECOND;

    /** One or two leases that are this many times as long as the rest are other code's, and a trouble of their own. */
    private static final int ODD_LEASE_FACTOR = 4;

    private final RunningCounts expiries = new RunningCounts(FindingKind.UNRELEASED_LOCKS);
    private final RunningCounts crashes = new RunningCounts(FindingKind.UNRELEASED_LOCKS);

    @Override
    public void examine(CheckRound now) {
        long fromNanos = now.nanos() - Recurrence.WINDOW_NANOS;
        for (PatternAccount account : now.patterns().all()) {
            // Late releases show that the holders are slow rather than forgetful.
            if (account.lastExpiryNanos() >= fromNanos
                    && now.causeOf(account).isEmpty()
                    && !now.isActive(FindingKind.LEASE_OVERRUN, account.pattern())) {
                Charges expired = account.chargesSince(fromNanos)
                        .where(hold ->
                                hasExpired(hold) && now.declared(hold.key()).mayBeMutex());
                examine(account, withoutOddLeases(expired), now);
            }
        }
    }

    /** The locks that a client took together count as one. */
    private static Charges withoutOddLeases(Charges expired) {
        Map<Object, Long> longest = expired.holds().stream()
                .collect(Collectors.toMap(
                        hold -> List.of(hold.client(), hold.grantedNanos() / TOGETHER_NANOS),
                        HoldRecord::heldNanos,
                        Math::max));
        long thirdNanos = longest.values().stream()
                .sorted(Comparator.reverseOrder())
                .skip(2)
                .findFirst()
                .orElse(0L);
        return expired.where(hold -> hold.heldNanos() <= ODD_LEASE_FACTOR * thirdNanos);
    }

    private static boolean hasExpired(HoldRecord hold) {
        return hold.outcome() == LockSpan.SpanOutcome.EXPIRED && !hold.isByHand();
    }

    private void examine(PatternAccount account, Charges expired, CheckRound now) {
        Gate gate = new Gate("unreleased locks", account.subject());
        if (!gate.passes(Recurrence.goesOn(endsOfOccurrences(expired), now), "the expiries do not keep coming")
                || !gate.passes(expired.totalNanos() >= MIN_CHARGE_NANOS, "others have hardly waited for them")) {
            return;
        }
        long sinceNanos = expired.holds().stream()
                .mapToLong(HoldRecord::grantedNanos)
                .min()
                .orElseThrow();
        long leaseNanos = expired.by(HoldRecord::leaseNanos).getFirst().of();
        Usage usage = account.usage().withLease(leaseNanos);
        boolean mayBeMeant =
                usage.isSeldomReleased() && account.harm().filter(Harm::isLarge).isEmpty();
        Charges ended = account.chargesSince(sinceNanos).where(hold -> !hold.isRunning());
        double share = ended.shareOf(UnreleasedLocksCheck::hasExpired);
        if (gate.passes(!mayBeMeant, "the keys may be meant to expire")
                && gate.passes(share >= MIN_SHARE, "other holds cause too much of the waiting")) {
            Symptom symptom = describe(account, expired, sinceNanos, leaseNanos, now);
            List<Cut> cuts = List.of(account);
            now.reportHarm(symptom, cuts, cuts, grant -> grant.hold().usage().equals(usage));
        }
    }

    private Symptom describe(
            PatternAccount account, Charges expired, long sinceNanos, long leaseNanos, CheckRound now) {
        KeyPattern pattern = account.pattern();
        RunningCounts.Count all = expiries.add(pattern, sinceNanos, endsOf(expired), now);
        long count = all.total();
        long disconnects = crashes.add(pattern, sinceNanos, endsOf(expired.where(HoldRecord::wasDisconnected)), now)
                .total();
        Object subject = now.subjectOf(expired.keys());
        return new Symptom(FindingKind.UNRELEASED_LOCKS, pattern, Severity.WARNING, sinceNanos)
                .withSubject(subject)
                .keys(expired.keys())
                .clients(expired.clients())
                .seenIn(expired.holds().stream())
                .withIntensity((double) count)
                .addSentence(
                        "unreleased",
                        count,
                        subject,
                        FindingMessage.span(leaseNanos),
                        FindingMessage.time(all.sinceNanos()))
                .addSentence(
                        disconnects == count
                                ? "unreleased.crashes"
                                : disconnects > 0 ? "unreleased.mixed" : "unreleased.holders",
                        FindingMessage.hosts(expired.clients()),
                        disconnects)
                .count("expiries", count)
                .count("disconnects", disconnects)
                .seconds("leaseSeconds", leaseNanos)
                .withAdvice(
                        new NextStep.ShowTimeline(expired.keys().getFirst()),
                        2 * disconnects > count ? "unreleased.advice.crashes" : "unreleased.advice");
    }

    /** One crash or hang counts once, however many locks it left behind. */
    private static LongStream endsOfOccurrences(Charges expired) {
        Map<Client, Long> workBegan = new HashMap<>();
        Map<Object, Long> ends = new HashMap<>();
        expired.holds().stream()
                .sorted(Comparator.comparingLong(HoldRecord::grantedNanos))
                .forEachOrdered(hold -> {
                    long nanos = hold.wasDisconnected()
                            ? hold.disconnectedNanos().orElseThrow()
                            : workBegan.merge(
                                    hold.client(),
                                    hold.grantedNanos(),
                                    (first, next) -> next - first <= TOGETHER_NANOS ? first : next);
                    ends.merge(List.of(hold.client(), nanos), hold.untilNanos(), Math::max);
                });
        return ends.values().stream().mapToLong(Long::longValue);
    }

    private static LongStream endsOf(Charges charges) {
        return charges.holds().stream().mapToLong(HoldRecord::untilNanos);
    }
}
