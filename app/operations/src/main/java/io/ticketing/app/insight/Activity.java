package io.ticketing.app.insight;

import java.util.List;

/**
 * The last 60 minutes of the whole server, in slots of five seconds. Immutable.
 *
 * @param waiting requests in queues
 * @param held keys with a holder
 * @param grants a second
 * @param refusals answers T and B a second
 * @param markers the oldest first; of very many the newest
 */
public record Activity(Series waiting, Series held, Series grants, Series refusals, List<Marker> markers) {
    static final Activity NONE = new Activity(Series.NONE, Series.NONE, Series.NONE, Series.NONE, List.of());
}
