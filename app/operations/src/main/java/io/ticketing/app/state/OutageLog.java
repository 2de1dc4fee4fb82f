package io.ticketing.app.state;

import java.util.List;
import java.util.stream.Stream;

/**
 * The most recent outages of the chosen target. This record is immutable.
 *
 * @param newest at most {@value #MAX_KEPT} outages, oldest first
 * @param total the number of outages since the target was chosen
 */
public record OutageLog(List<Outage> newest, long total) {
    public static final OutageLog NONE = new OutageLog(List.of(), 0);

    private static final int MAX_KEPT = 200;

    /**
     * Returns the outages that were added since {@code earlier}, oldest first. Both logs must belong to the same
     * target.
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
