package io.ticketing.app.learn.stage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds places for the labels of arrows, so that labels never cover each other and cover few arrows. */
final class LabelPlacer {
    private static final double HEIGHT = 34;
    private static final List<Double> SHARES = List.of(0.5, 0.34, 0.66, 0.18, 0.82);
    private static final int SAMPLES = 20;

    private final Area bounds;
    private final List<Polyline> routes;
    private final List<Area> taken = new ArrayList<>();

    LabelPlacer(Area bounds, List<Polyline> routes) {
        this.bounds = bounds;
        this.routes = routes;
    }

    void keepClear(Area area) {
        taken.add(area);
    }

    /** Takes the best free place on or beside a route, if there is one. */
    Optional<Area> place(Polyline route, Phrase label) {
        double width = Math.min(label.width() + 18, 0.6 * bounds.width());
        List<Area> candidates = new ArrayList<>();
        for (double offset : List.of(0.0, 14 - width / 2, width / 2 - 14, -width / 2 - 26, width / 2 + 26)) {
            SHARES.forEach(share -> candidates.add(
                    Area.around(route.at(share).plus(offset, 0), width, HEIGHT).keptWithin(bounds)));
        }
        Optional<Area> best = candidates.stream()
                .filter(area -> area.top() >= bounds.top() && area.bottom() <= bounds.bottom())
                .filter(area -> taken.stream().noneMatch(area::overlaps))
                .min(Comparator.comparingDouble(area -> cost(area, route)));
        best.ifPresent(area -> taken.add(area.inset(-2, -1)));
        return best;
    }

    private double cost(Area area, Polyline own) {
        double cost = area.centre().distanceTo(own.at(0.5)) / 100
                + Math.abs(area.centre().y() - own.at(0.5).y()) / 40;
        for (Polyline route : routes) {
            boolean hidesArrowhead = area.overlaps(Area.around(route.at(1), 30, 30));
            cost += hidesArrowhead ? 12 : 0;
            cost += area.overlaps(Area.around(route.at(0), 20, 20)) ? 2 : 0;
            for (int i = 0; i < SAMPLES && !route.equals(own); i++) {
                cost += area.overlaps(Area.around(route.at((double) i / SAMPLES), 6, 6)) ? 1 : 0;
            }
        }
        return cost;
    }
}
