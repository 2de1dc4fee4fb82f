package io.ticketing.app.ui.timeline;

import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.locks.Bar;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Assigns bars to lanes so that they do not overlap. In a key's timeline, the holds are in the first lane, because
 * there is only one at a time, and the waits are below. A client's timeline has lanes for each key. This record is
 * immutable.
 *
 * @param keys for a client's timeline, an entry per lane; a key appears at the first of its lanes
 * @param leftOut the number of bars that got no lane
 */
record Lanes(List<PlacedBar> bars, List<Optional<Key>> keys, int leftOut) {
    static final Lanes NONE = new Lanes(List.of(), List.of(), 0);
    private static final int MOST = 1_000;

    /** Returns the bars that overlap the span, sorted by start time. A bar that has not ended extends to now. */
    static List<Bar> within(List<Bar> bars, Span span, long nowNanos) {
        List<Bar> visible = new ArrayList<>();
        for (Bar bar : bars) {
            if (bar.fromNanos() - span.endNanos() < 0
                    && bar.lateReleaseNanos().orElse(end(bar, nowNanos)) - span.beginNanos() > 0) {
                visible.add(bar);
            }
        }
        visible.sort(Comparator.comparingLong(bar -> bar.fromNanos() - span.endNanos()));
        return visible;
    }

    /**
     * Assigns lanes to the bars.
     *
     * @param visible the bars, sorted by start time
     */
    static Lanes of(Subject subject, List<Bar> visible, long nowNanos) {
        return subject instanceof Subject.OfKey ? ofKey(visible, nowNanos) : ofKeys(visible, nowNanos);
    }

    static long end(Bar bar, long nowNanos) {
        return bar.outcome() == Bar.Ending.LASTS ? nowNanos : bar.toNanos();
    }

    private static Lanes ofKey(List<Bar> visible, long nowNanos) {
        Packing waits = new Packing(MOST - 1);
        List<PlacedBar> placed = new ArrayList<>();
        for (Bar bar : visible) {
            if (bar.kind() == Bar.Kind.HOLD) {
                placed.add(new PlacedBar(bar, 0));
            } else {
                waits.place(bar, nowNanos, 1, placed);
            }
        }
        return new Lanes(placed, List.of(), waits.leftOut);
    }

    private static Lanes ofKeys(List<Bar> visible, long nowNanos) {
        Map<Key, List<Bar>> byKey = new LinkedHashMap<>();
        visible.forEach(bar -> bar.keys().forEach(key -> byKey.computeIfAbsent(key, _ -> new ArrayList<>())
                .add(bar)));
        List<PlacedBar> placed = new ArrayList<>();
        List<Optional<Key>> keys = new ArrayList<>();
        int leftOut = 0;
        for (Map.Entry<Key, List<Bar>> each : byKey.entrySet()) {
            Packing lanes = new Packing(MOST - keys.size());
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
        private final int most;
        private final List<Long> endsNanos = new ArrayList<>();
        private int leftOut;

        Packing(int most) {
            this.most = most;
        }

        void place(Bar bar, long nowNanos, int firstLane, List<PlacedBar> placed) {
            int lane = free(bar.fromNanos());
            if (lane < 0) {
                leftOut++;
                return;
            }
            endsNanos.set(lane, end(bar, nowNanos));
            placed.add(new PlacedBar(bar, firstLane + lane));
        }

        private int free(long fromNanos) {
            for (int lane = 0; lane < endsNanos.size(); lane++) {
                if (endsNanos.get(lane) - fromNanos <= 0) {
                    return lane;
                }
            }
            if (endsNanos.size() >= most) {
                return -1;
            }
            endsNanos.add(fromNanos);
            return endsNanos.size() - 1;
        }
    }
}
