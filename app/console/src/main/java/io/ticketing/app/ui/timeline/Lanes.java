package io.ticketing.app.ui.timeline;

import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.locks.LockSpan;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Assigns the bars of a timeline (holds and waits) to horizontal lanes so that they do not overlap. In a key's
 * timeline, the holds are in the first lane, because there is only one at a time, and the waits are below. A client's
 * timeline has lanes for each key. This record is immutable.
 *
 * @param keys for a client's timeline, an entry per lane; a key appears at the first of its lanes
 * @param leftOut the number of bars that got no lane
 */
record Lanes(List<PlacedBar> bars, List<Optional<Key>> keys, int leftOut) {
    static final Lanes NONE = new Lanes(List.of(), List.of(), 0);
    private static final int MAX_LANES = 1_000;

    /**
     * Returns the bars (holds and waits) that overlap the given time range, sorted by start time. A bar that has not
     * ended extends to now.
     */
    static List<LockSpan> within(List<LockSpan> bars, Span span, long nowNanos) {
        List<LockSpan> visible = new ArrayList<>();
        for (LockSpan bar : bars) {
            if (bar.fromNanos() - span.endNanos() < 0
                    && bar.lateReleaseNanos().orElse(end(bar, nowNanos)) - span.beginNanos() > 0) {
                visible.add(bar);
            }
        }
        visible.sort(Comparator.comparingLong(bar -> bar.fromNanos() - span.endNanos()));
        return visible;
    }

    /**
     * Assigns a horizontal lane of the timeline to each bar (a hold or a wait).
     *
     * @param visible the bars, sorted by start time
     */
    static Lanes of(Subject subject, List<LockSpan> visible, long nowNanos) {
        return subject instanceof Subject.OfKey ? ofKey(visible, nowNanos) : ofKeys(visible, nowNanos);
    }

    static long end(LockSpan span, long nowNanos) {
        return span.outcome() == LockSpan.SpanOutcome.LASTS ? nowNanos : span.toNanos();
    }

    private static Lanes ofKey(List<LockSpan> visible, long nowNanos) {
        Packing waits = new Packing(MAX_LANES - 1);
        List<PlacedBar> placed = new ArrayList<>();
        for (LockSpan span : visible) {
            if (span.kind() == LockSpan.Kind.HOLD) {
                placed.add(new PlacedBar(span, 0));
            } else {
                waits.place(span, nowNanos, 1, placed);
            }
        }
        return new Lanes(placed, List.of(), waits.leftOut);
    }

    private static Lanes ofKeys(List<LockSpan> visible, long nowNanos) {
        Map<Key, List<LockSpan>> byKey = new LinkedHashMap<>();
        visible.forEach(span -> span.keys().forEach(key -> byKey.computeIfAbsent(key, _ -> new ArrayList<>())
                .add(span)));
        List<PlacedBar> placed = new ArrayList<>();
        List<Optional<Key>> keys = new ArrayList<>();
        int leftOut = 0;
        for (Map.Entry<Key, List<LockSpan>> each : byKey.entrySet()) {
            Packing lanes = new Packing(MAX_LANES - keys.size());
            int first = keys.size();
            each.getValue().forEach(bar -> lanes.place(bar, nowNanos, first, placed));
            for (int i = 0; i < lanes.endsNanos.size(); i++) {
                keys.add(i == 0 ? Optional.of(each.getKey()) : Optional.empty());
            }
            leftOut += lanes.leftOut;
        }
        return new Lanes(placed, keys, leftOut);
    }

    /** Returns the number of lanes. */
    int count() {
        int highest = bars.stream().mapToInt(PlacedBar::lane).max().orElse(0);
        return Math.max(keys.size(), highest + 1);
    }

    /** Puts each bar into the first free lane. */
    private static final class Packing {
        private final int maxLanes;
        private final List<Long> endsNanos = new ArrayList<>();
        private int leftOut;

        Packing(int maxLanes) {
            this.maxLanes = maxLanes;
        }

        void place(LockSpan span, long nowNanos, int firstLane, List<PlacedBar> placed) {
            int lane = free(span.fromNanos());
            if (lane < 0) {
                leftOut++;
                return;
            }
            endsNanos.set(lane, end(span, nowNanos));
            placed.add(new PlacedBar(span, firstLane + lane));
        }

        private int free(long fromNanos) {
            for (int lane = 0; lane < endsNanos.size(); lane++) {
                if (endsNanos.get(lane) - fromNanos <= 0) {
                    return lane;
                }
            }
            if (endsNanos.size() >= maxLanes) {
                return -1;
            }
            endsNanos.add(fromNanos);
            return endsNanos.size() - 1;
        }
    }
}
