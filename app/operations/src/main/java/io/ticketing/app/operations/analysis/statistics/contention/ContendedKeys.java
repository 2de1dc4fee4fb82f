package io.ticketing.app.operations.analysis.statistics.contention;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.ledger.Durations;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Asks the account for the statistics of the contended keys. */
public final class ContendedKeys {
    /** So many keys that have waiters but no account of their own are listed without figures. */
    private static final int MAX_WITHOUT_FIGURES = 1_000;

    private ContendedKeys() {}

    /** Returns a row for each key that has waiters now, or was contended within the window, in no particular order. */
    public static List<ContentionStatistics> of(Account account, TimeWindow window, long nowNanos) {
        LockTracker tracker = account.tracker();
        Ledger empty = new Ledger(tracker.coverage());
        return Stream.concat(
                        account.keys().all().stream()
                                .map(key ->
                                        row(key.key(), account, key.fullestLedger(), key.ledger(), window, nowNanos)),
                        tracker.keys().contended().keySet().stream()
                                .filter(key -> account.keys().of(key).isEmpty())
                                .limit(MAX_WITHOUT_FIGURES)
                                .map(key -> row(key, account, empty, empty, window, nowNanos)))
                .filter(ContentionStatistics::isContended)
                .toList();
    }

    private static ContentionStatistics row(
            Key key, Account account, Ledger ledger, Ledger queue, TimeWindow window, long nowNanos) {
        Tally sums = ledger.since(window.beginNanos(nowNanos), nowNanos).withHands();
        Durations.Percentiles waits = ledger.waits().in(window, nowNanos);
        Durations.Percentiles holds = ledger.holds().in(window, nowNanos);
        ReportedKey state = account.tracker().keys().contended().get(key);
        return new ContentionStatistics(
                key,
                account.patterns().groupOf(key),
                state == null ? 0 : state.waiters(),
                state == null ? 0 : state.oldestWaiterSinceNanos(),
                sums.get(Item.WAITS),
                waits.medianNanos(),
                waits.p99Nanos(),
                sums.get(Item.RELEASES),
                Math.min(holds.medianNanos(), sums.get(Item.LONGEST_HOLD_NANOS)),
                Math.min(holds.p99Nanos(), sums.get(Item.LONGEST_HOLD_NANOS)),
                sums.get(Item.TIMEOUTS) + sums.get(Item.REFUSED_TRIES),
                sums.get(Item.BUSY),
                sums.get(Item.EXPIRIES),
                sums.get(Item.HANDOVERS),
                1 / sums.perSecond(1),
                trend(queue, account.tracker().coverage(), window, nowNanos));
    }

    private static List<Integer> trend(Ledger ledger, Coverage coverage, TimeWindow window, long nowNanos) {
        long stepNanos = window.nanos() / TimeWindow.SLOTS;
        long beginNanos = window.beginNanos(nowNanos);
        return Arrays.stream(ledger.highest(Item.MOST_WAITERS, beginNanos, stepNanos, TimeWindow.SLOTS))
                .skip(Math.max(0, coverage.fromNanos(nowNanos) - beginNanos) / stepNanos)
                .mapToObj(Math::toIntExact)
                .toList();
    }
}
