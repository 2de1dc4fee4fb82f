package io.ticketing.app.learn.stage;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The way of a message or an arrow: straight lines through two or more points. */
record Polyline(List<Point> points) {
    static Polyline through(Point... points) {
        return new Polyline(List.of(points));
    }

    Polyline reversed() {
        return new Polyline(points.reversed());
    }

    double length() {
        return IntStream.range(1, points.size())
                .mapToDouble(i -> points.get(i - 1).distanceTo(points.get(i)))
                .sum();
    }

    /** Returns the point at this share of the length. */
    Point at(double share) {
        return upTo(share).points.getLast();
    }

    /** Returns the first part of this route, with this share of its length. */
    Polyline upTo(double share) {
        List<Point> passed = new ArrayList<>(List.of(points.getFirst()));
        double left = share * length();
        for (int i = 1; i < points.size() && left > 0; i++) {
            double length = points.get(i - 1).distanceTo(points.get(i));
            passed.add(points.get(i - 1).towards(points.get(i), Math.min(1, left / length)));
            left -= length;
        }
        return new Polyline(passed);
    }
}
