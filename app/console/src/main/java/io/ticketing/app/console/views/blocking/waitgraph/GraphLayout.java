package io.ticketing.app.console.views.blocking.waitgraph;

import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitLink;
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
record GraphLayout(Map<Vertex, GridPosition> positions, Map<Arrow, Boolean> arrows, Map<Vertex, Integer> waits) {
    private static final int MAX_LINKS = 80;

    /** A vertex of the graph, which is a client or a key and is drawn as a box. */
    sealed interface Vertex {
        record ClientVertex(ClientSnapshot snapshot) implements Vertex {}

        record KeyVertex(Key key) implements Vertex {}
    }

    /** A grid position. Columns count from 0 at the left, and rows from 0 at the top. */
    record GridPosition(int column, int row) {}

    /** An edge from a waiter to a key, or from a key to its holder. */
    record Arrow(Vertex from, Vertex to) {}

    /**
     * Lays out the links (each a waiter, its key and the key's holder), up to a limit that keeps the picture readable.
     * Links that are on cycles come first.
     */
    static GraphLayout of(List<WaitLink> all, Predicate<WaitLink> isOnCycle) {
        Map<Vertex, Set<Vertex>> ahead = new LinkedHashMap<>();
        Map<Arrow, Boolean> arrows = new LinkedHashMap<>();
        Map<Vertex, Integer> waits = new HashMap<>();
        List<WaitLink> cyclesFirst = all.stream()
                .sorted(Comparator.comparing(isOnCycle.negate()::test))
                .limit(MAX_LINKS)
                .toList();
        for (WaitLink link : cyclesFirst) {
            Vertex holder = new Vertex.ClientVertex(link.holder());
            Vertex key = new Vertex.KeyVertex(link.key());
            Vertex waiter = new Vertex.ClientVertex(link.waiter());
            ahead.computeIfAbsent(holder, _ -> new LinkedHashSet<>());
            ahead.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(holder);
            if (!waiter.equals(holder)) {
                ahead.computeIfAbsent(waiter, _ -> new LinkedHashSet<>()).add(key);
            }
            arrows.merge(new Arrow(waiter, key), isOnCycle.test(link), Boolean::logicalOr);
            arrows.merge(new Arrow(key, holder), isOnCycle.test(link), Boolean::logicalOr);
            waits.merge(key, link.waits(), Integer::sum);
        }
        return new GraphLayout(GraphPositioner.of(ahead), arrows, waits);
    }

    GridPosition positionOf(Vertex vertex) {
        return positions.getOrDefault(vertex, new GridPosition(0, 0));
    }

    boolean isWaiting(Vertex vertex) {
        return arrows.keySet().stream().anyMatch(arrow -> arrow.from().equals(vertex));
    }

    int columns() {
        return 1
                + positions.values().stream()
                        .mapToInt(GridPosition::column)
                        .max()
                        .orElse(0);
    }

    int rows() {
        return 1 + positions.values().stream().mapToInt(GridPosition::row).max().orElse(0);
    }
}
