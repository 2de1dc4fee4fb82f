package io.ticketing.app.operations.state;

import java.util.List;
import java.util.stream.Stream;

/**
 * The most recent lost connections, restarts and leader changes of the chosen server or cluster. This record is
 * immutable.
 *
 * @param newest at most {@value #MAX_KEPT} entries, oldest first
 * @param total the number of entries since the server or cluster was chosen
 */
public record OutageLog(List<Outage> newest, long total) {
    public static final OutageLog NONE = new OutageLog(List.of(), 0);

    private static final int MAX_KEPT = 200;

    /**
     * Returns the entries that were added since {@code earlier}, oldest first. Both logs must belong to the same server
     * or cluster.
     */
    public List<Outage> since(OutageLog earlier) {
        return newest.subList(newest.size() - Math.clamp(total - earlier.total, 0, newest.size()), newest.size());
    }

    OutageLog with(List<Outage> more) {
        List<Outage> all = Stream.concat(newest.stream(), more.stream())
                .skip(Math.max(0, newest.size() + more.size() - MAX_KEPT))
                .toList();
        return new OutageLog(all, total + more.size());
    }
}
