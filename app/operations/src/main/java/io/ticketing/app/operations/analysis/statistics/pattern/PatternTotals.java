package io.ticketing.app.operations.analysis.statistics.pattern;

import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.ledger.Durations;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * What has been booked for one pattern since its account was opened. Instances are immutable.
 *
 * @param waits the percentiles of the last five minutes, if any request was granted or has waited in them
 * @param holds the percentiles of the holds that were released in the last five minutes, if there were any
 * @param lastGrantNanos when one of the keys was last granted, on the local monotonic clock, if that was seen
 */
public record PatternTotals(
        KeyPattern pattern,
        Tally sums,
        Optional<Durations.Percentiles> waits,
        Optional<Durations.Percentiles> holds,
        OptionalLong lastGrantNanos) {

    /** Returns the totals of all accounts, and the last grants of the patterns that only the journal knows. */
    public static List<PatternTotals> ofAll(PatternAccounts patterns, long nowNanos) {
        Stream<PatternTotals> booked = patterns.all().stream().map(account -> of(account, patterns, nowNanos));
        Stream<PatternTotals> remembered = patterns.onlyRemembered().stream()
                .map(pattern -> new PatternTotals(
                        pattern,
                        Tally.of(Map.of()),
                        Optional.empty(),
                        Optional.empty(),
                        patterns.lastGrantNanos(pattern)));
        return Stream.concat(booked, remembered).toList();
    }

    private static PatternTotals of(PatternAccount account, PatternAccounts patterns, long nowNanos) {
        Ledger ledger = account.ledger();
        return new PatternTotals(
                account.pattern(),
                ledger.total().withHands(),
                ledger.waits().ifAnyIn(TimeWindow.FIVE_MINUTES, nowNanos),
                ledger.holds().ifAnyIn(TimeWindow.FIVE_MINUTES, nowNanos),
                patterns.lastGrantNanos(account.pattern()));
    }
}
