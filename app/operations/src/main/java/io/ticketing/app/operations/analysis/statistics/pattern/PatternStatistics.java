package io.ticketing.app.operations.analysis.statistics.pattern;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.account.HolderRole;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.ledger.Durations;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Asks the account for the statistics of a pattern. */
public final class PatternStatistics {
    private PatternStatistics() {}

    /** Returns the statistics of each pattern that has held keys or was used in the window, in no particular order. */
    public static List<PatternSummary> ofAll(Account account, TimeWindow window, long nowNanos) {
        Map<PatternAccount, Long> overdue = account.chargedHolds().stream()
                .filter(hold -> !hold.isByHand() && isOverdue(hold, nowNanos))
                .collect(Collectors.toMap(ChargedHold::pattern, hold -> nowNanos - hold.grantedNanos(), Math::max));
        return account.patterns().usedWithin(window, nowNanos).stream()
                .map(pattern -> of(pattern, Tally::withHands, overdue.getOrDefault(pattern, 0L), window, nowNanos))
                .toList();
    }

    /** Without a usual hold time, a long hold may be a leader's or a batch's until it does harm. */
    private static boolean isOverdue(ChargedHold hold, long nowNanos) {
        return hold.isOverdueAt(nowNanos)
                && !hold.isUsualAt(nowNanos)
                && (hold.profile().isHoldKnown() || !(hold.isHarmless() || hold.role() == HolderRole.FIRST_LEADER));
    }

    /** Returns the statistics that a check reads: those of the holds that have ended and were not taken by hand. */
    public static PatternSummary of(PatternAccount account, TimeWindow window, long nowNanos) {
        return of(account, UnaryOperator.identity(), 0, window, nowNanos);
    }

    private static PatternSummary of(
            PatternAccount account, UnaryOperator<Tally> counted, long overdueNanos, TimeWindow window, long nowNanos) {
        Ledger ledger = account.ledger();
        long beginNanos = window.beginNanos(nowNanos);
        Tally ofApplications = ledger.since(beginNanos, nowNanos);
        Tally sums = counted.apply(ofApplications);
        Durations.Percentiles waits = ledger.waits().in(window, nowNanos);
        Durations.Percentiles holds = ledger.holds().in(window, nowNanos);
        long longestHoldNanos = sums.get(Item.LONGEST_HOLD_NANOS);
        LeaseRules rules = new LeaseRules(
                account.usage().profile(account.declared()),
                account.longestKnownNanos(nowNanos),
                account.usage().longestWorkNanos(),
                account.longestDeclaredNanos());
        LeaseFit fit = rules.fit(ofApplications, overdueNanos > 0);
        return new PatternSummary(
                account.pattern(),
                account.held().count(),
                (int) account.clientsSince(beginNanos).count(),
                sums.get(Item.GRANTS),
                sums.perSecond(sums.get(Item.GRANTS)),
                waits.medianNanos(),
                waits.p99Nanos(),
                sums.get(Item.RELEASES),
                Math.min(longestHoldNanos, holds.medianNanos()),
                Math.min(longestHoldNanos, holds.p99Nanos()),
                longestHoldNanos,
                rules.longestKnownNanos(),
                overdueNanos,
                sums.get(Item.SHORTEST_LEASE_NANOS),
                sums.get(Item.LONGEST_LEASE_NANOS),
                sums.get(Item.EXPIRIES),
                sums.get(Item.LATE_RELEASES),
                sums.get(Item.LONGEST_OVERRUN_NANOS),
                sums.get(Item.OVERLAPS),
                fit,
                rules.suggestedSeconds(fit, ofApplications.get(Item.LONGEST_LEASE_NANOS)),
                rules.profile(),
                ledger.balance(beginNanos, nowNanos));
    }
}
