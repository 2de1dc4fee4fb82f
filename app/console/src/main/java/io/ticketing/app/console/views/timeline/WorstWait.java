package io.ticketing.app.console.views.timeline;

import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.state.clients.ClientId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The longest wait for one key. Instances are immutable.
 *
 * @param behind the host that held the key for the largest part of that wait, or empty if none was seen
 */
record WorstWait(LockSpan bar, long lastedNanos, String behind) {

    /** Finds the worst among the holds and waits of a key that have reached into the last hour. */
    static Optional<WorstWait> among(List<LockSpan> bars, long nowNanos) {
        return bars.stream()
                .filter(bar -> !Bars.isHold(bar) && nowNanos - Bars.end(bar, nowNanos) <= TimeWindow.HOUR.nanos())
                .max(Comparator.comparingLong(bar -> Bars.end(bar, nowNanos) - bar.sinceNanos()))
                .map(wait -> new WorstWait(
                        wait, Bars.end(wait, nowNanos) - wait.sinceNanos(), holderDuring(wait, bars, nowNanos)));
    }

    private static String holderDuring(LockSpan wait, List<LockSpan> bars, long nowNanos) {
        Map<String, Long> heldNanos = new TreeMap<>();
        for (LockSpan bar : bars) {
            long overlapNanos = Math.min(Bars.end(bar, nowNanos), Bars.end(wait, nowNanos))
                    - Math.max(bar.fromNanos(), wait.sinceNanos());
            if (Bars.isHold(bar) && overlapNanos > 0) {
                heldNanos.merge(ClientId.hostOf(bar.address()), overlapNanos, Long::sum);
            }
        }
        return heldNanos.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse("");
    }
}
