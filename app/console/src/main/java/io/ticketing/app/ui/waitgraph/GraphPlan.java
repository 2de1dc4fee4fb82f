package io.ticketing.app.ui.waitgraph;

import io.ticketing.app.insight.blocking.WaitLink;
import io.ticketing.app.insight.client.Party;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The immutable layout of the wait graph: the positions of the boxes and the arrows between them.
 *
 * @param arrows maps each arrow to whether it is part of a cycle, and so is drawn in red
 * @param waits the number of requests that wait for each key
 */
record GraphPlan(Map<Spot, Place> places, Map<Arrow, Boolean> arrows, Map<Spot, Integer> waits) {
    private static final int MOST_LINKS = 80;

    /** A vertex of the graph, which is a client or a key and is drawn as a box. */
    sealed interface Spot {
        record Who(Party party) implements Spot {}

        record What(Key key) implements Spot {}
    }

    /** A grid position. Columns count from 0 at the left, and rows from 0 at the top. */
    record Place(int column, int row) {}

    /** An edge from a waiter to a key, or from a key to its holder. */
    record Arrow(Spot from, Spot to) {}

    /** Lays out the links that are on cycles and then the others, up to a limit that keeps the picture readable. */
    static GraphPlan of(List<WaitLink> all, Predicate<WaitLink> isOnCycle) {
        Map<Spot, Set<Spot>> ahead = new LinkedHashMap<>();
        Map<Arrow, Boolean> arrows = new LinkedHashMap<>();
        Map<Spot, Integer> waits = new HashMap<>();
        List<WaitLink> cyclesFirst = all.stream()
                .sorted(Comparator.comparing(isOnCycle.negate()::test))
                .limit(MOST_LINKS)
                .toList();
        for (WaitLink link : cyclesFirst) {
            Spot holder = new Spot.Who(link.holder());
            Spot key = new Spot.What(link.key());
            Spot waiter = new Spot.Who(link.waiter());
            ahead.computeIfAbsent(holder, _ -> new LinkedHashSet<>());
            ahead.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(holder);
            if (!waiter.equals(holder)) {
                ahead.computeIfAbsent(waiter, _ -> new LinkedHashSet<>()).add(key);
            }
            arrows.merge(new Arrow(waiter, key), isOnCycle.test(link), Boolean::logicalOr);
            arrows.merge(new Arrow(key, holder), isOnCycle.test(link), Boolean::logicalOr);
            waits.merge(key, link.waits(), Integer::sum);
        }
        return new GraphPlan(GraphPlaces.of(ahead), arrows, waits);
    }

    Place place(Spot spot) {
        return places.getOrDefault(spot, new Place(0, 0));
    }

    boolean isWaiting(Spot spot) {
        return arrows.keySet().stream().anyMatch(arrow -> arrow.from().equals(spot));
    }

    int columns() {
        return 1 + places.values().stream().mapToInt(Place::column).max().orElse(0);
    }

    int rows() {
        return 1 + places.values().stream().mapToInt(Place::row).max().orElse(0);
    }
}
