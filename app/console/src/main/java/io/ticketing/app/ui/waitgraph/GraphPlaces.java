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
 * Finds a place for each box: on the left who waits for nobody, and each other one further to the right than what it leads
 * to, about as high as that. Where a circle comes back to who is on the way it is cut.
 */
final class GraphPlaces {
    private final Map<Spot, Set<Spot>> ahead;
    private final Map<Spot, Integer> columns = new HashMap<>();
    private final Set<Spot> onTheWay = new HashSet<>();
    private final Map<Spot, Place> places = new HashMap<>();

    private GraphPlaces(Map<Spot, Set<Spot>> ahead) {
        this.ahead = ahead;
    }

    /** @param ahead what each box leads to */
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

    /** The row of what it leads to, on the average of those that have one. */
    private double height(Spot spot) {
        return aheadOf(spot).stream()
                .filter(places::containsKey)
                .mapToInt(next -> places.getOrDefault(next, new Place(0, 0)).row())
                .average()
                .orElse(0);
    }
}
