package io.ticketing.app.insight.activity;

import io.ticketing.app.insight.series.Series;
import java.util.List;

/**
 * The last 60 minutes of the whole server, in slots of five seconds. Immutable.
 *
 * @param waiting requests in queues
 * @param held keys with a holder
 * @param grants a second
 * @param refusals answers T and B a second
 * @param waitSeconds the longest time that a request had waited, in seconds
 * @param markers the oldest first; of very many the newest
 */
public record Activity(
        Series waiting, Series held, Series grants, Series refusals, Series waitSeconds, List<Marker> markers) {
    public static final Activity NONE =
            new Activity(Series.NONE, Series.NONE, Series.NONE, Series.NONE, Series.NONE, List.of());
}
