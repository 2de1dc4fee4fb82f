package io.ticketing.app.learn.stage;

/** A position in the units of a {@link Sketch}. */
record Point(double x, double y) {
    Point plus(double right, double down) {
        return new Point(x + right, y + down);
    }

    /** Returns the point at this share of the way to another. */
    Point towards(Point other, double share) {
        return plus(share * (other.x - x), share * (other.y - y));
    }

    double distanceTo(Point other) {
        return Math.hypot(other.x - x, other.y - y);
    }
}
