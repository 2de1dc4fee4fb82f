package io.ticketing.app.console.views.blocking.waitgraph;

import io.ticketing.app.console.views.blocking.waitgraph.GraphLayout.GridPosition;
import io.ticketing.app.console.views.blocking.waitgraph.GraphLayout.Vertex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Assigns a column and a row to each box. Clients that wait for nothing are on the left. Every other box is to the
 * right of the boxes that it points to, at about their height. A cycle is cut where it returns to a box that is already
 * being placed.
 */
final class GraphPositioner {
    private final Map<Vertex, Set<Vertex>> successors;
    private final Map<Vertex, Integer> columns = new HashMap<>();
    private final Set<Vertex> visited = new HashSet<>();
    private final Map<Vertex, GridPosition> positions = new HashMap<>();

    private GraphPositioner(Map<Vertex, Set<Vertex>> successors) {
        this.successors = successors;
    }

    /**
     * Returns the position of each box.
     *
     * @param successors the boxes that each box points to
     */
    static Map<Vertex, GridPosition> of(Map<Vertex, Set<Vertex>> successors) {
        GraphPositioner finder = new GraphPositioner(successors);
        successors.keySet().forEach(finder::column);
        List<Integer> used =
                finder.columns.values().stream().distinct().sorted().toList();
        for (int column = 0; column < used.size(); column++) {
            finder.fill(column, used.get(column));
        }
        return finder.positions;
    }

    private int column(Vertex vertex) {
        Integer known = columns.get(vertex);
        if (known != null || !visited.add(vertex)) {
            return known == null ? 0 : known;
        }
        int column = successorsOf(vertex).stream()
                .mapToInt(next -> 1 + column(next))
                .max()
                .orElse(0);
        columns.put(vertex, column);
        return column;
    }

    private Set<Vertex> successorsOf(Vertex vertex) {
        return successors.getOrDefault(vertex, Set.of());
    }

    private void fill(int column, int number) {
        List<Vertex> spots = new ArrayList<>(successors.keySet());
        spots.removeIf(vertex -> columns.getOrDefault(vertex, 0) != number);
        spots.sort(Comparator.comparingDouble(this::height));
        int free = 0;
        for (Vertex spot : spots) {
            int row = Math.max(free, (int) height(spot));
            positions.put(spot, new GridPosition(column, row));
            free = row + 1;
        }
    }

    /** Returns the average row of the already placed boxes that the given box points to. */
    private double height(Vertex vertex) {
        return successorsOf(vertex).stream()
                .filter(positions::containsKey)
                .mapToInt(next ->
                        positions.getOrDefault(next, new GridPosition(0, 0)).row())
                .average()
                .orElse(0);
    }
}
