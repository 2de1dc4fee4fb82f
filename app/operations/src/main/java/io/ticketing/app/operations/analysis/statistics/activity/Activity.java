package io.ticketing.app.operations.analysis.statistics.activity;

import io.ticketing.app.operations.analysis.series.Series;
import java.util.List;

/**
 * The activity of the whole server in the last 60 minutes, with one value per five seconds. Instances are immutable.
 *
 * @param waiting the number of queued requests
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
}
