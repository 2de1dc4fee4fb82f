package io.ticketing.app.operations.analysis.statistics.activity;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import java.util.List;

/**
 * The activity of the whole server in the last 60 minutes, with one value per five seconds. Instances are immutable.
 *
 * @param waiting the mean number of queued requests
 * @param held the number of keys that have a holder
 * @param grants the grants per second
 * @param refusals the T (timeout) and B (busy) replies per second
 * @param waitSeconds the longest time that a request had waited, in seconds
 * @param markers notable events, oldest first; if there are very many, only the newest are kept
 */
public record Activity(
        Series waiting, Series held, Series grants, Series refusals, Series waitSeconds, List<Marker> markers) {

    public static final Activity NONE =
            new Activity(Series.NONE, Series.NONE, Series.NONE, Series.NONE, Series.NONE, List.of());

    public static Activity of(Account account, List<Marker> markers, long nowNanos) {
        Ledger server = account.server();
        Series waiting = account.tracker().coverage().whereCounted(server.waiters(TimeWindow.HOUR, nowNanos), nowNanos);
        List<Double> held = account.patterns().heldInAll(nowNanos).values();
        return new Activity(
                waiting,
                waiting.map((slot, waiters) -> Double.isNaN(waiters) ? Double.NaN : held.get(slot)),
                server.rates(slot -> slot.get(Item.GRANTS), TimeWindow.HOUR, nowNanos),
                server.rates(Tally::refusals, TimeWindow.HOUR, nowNanos),
                account.longestWaits(nowNanos),
                markers.stream()
                        .filter(marker -> marker.atNanos() >= waiting.fromNanos())
                        .toList());
    }
}
