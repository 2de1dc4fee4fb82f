package io.ticketing.app.ui.waitgraph;

import io.ticketing.app.ui.waitgraph.GraphPlan.Place;
import io.ticketing.app.ui.waitgraph.GraphPlan.Spot;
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
final class GraphPlaces {
    private final Map<Spot, Set<Spot>> ahead;
    private final Map<Spot, Integer> columns = new HashMap<>();
    private final Set<Spot> onTheWay = new HashSet<>();
    private final Map<Spot, Place> places = new HashMap<>();

    private GraphPlaces(Map<Spot, Set<Spot>> ahead) {
        this.ahead = ahead;
    }

    /**
     * Returns the position of each box.
     *
     * @param ahead the boxes that each box points to
     */
    static Map<Spot, Place> of(Map<Spot, Set<Spot>> ahead) {
        GraphPlaces finder = new GraphPlaces(ahead);
        ahead.keySet().forEach(finder::column);
        List<Integer> used =
                finder.columns.values().stream().distinct().sorted().toList();
        for (int column = 0; column < used.size(); column++) {
            finder.fill(column, used.get(column));
        }
        return finder.places;
    }

    private int column(Spot spot) {
        Integer known = columns.get(spot);
        if (known != null || !onTheWay.add(spot)) {
            return known == null ? 0 : known;
        }
        int column =
                aheadOf(spot).stream().mapToInt(next -> 1 + column(next)).max().orElse(0);
        columns.put(spot, column);
        return column;
    }

    private Set<Spot> aheadOf(Spot spot) {
        return ahead.getOrDefault(spot, Set.of());
    }

    private void fill(int column, int number) {
        List<Spot> spots = new ArrayList<>(ahead.keySet());
        spots.removeIf(spot -> columns.getOrDefault(spot, 0) != number);
        spots.sort(Comparator.comparingDouble(this::height));
        int free = 0;
        for (Spot spot : spots) {
            int row = Math.max(free, (int) height(spot));
            places.put(spot, new Place(column, row));
            free = row + 1;
        }
    }

    /** Returns the average row of the already placed boxes that the given box points to. */
    private double height(Spot spot) {
        return aheadOf(spot).stream()
                .filter(places::containsKey)
                .mapToInt(next -> places.getOrDefault(next, new Place(0, 0)).row())
                .average()
                .orElse(0);
    }
}
