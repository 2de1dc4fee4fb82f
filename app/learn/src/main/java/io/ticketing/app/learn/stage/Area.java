package io.ticketing.app.learn.stage;

import java.util.List;
import java.util.stream.IntStream;

/** A rectangle in the units of a {@link Sketch}. */
record Area(double left, double top, double width, double height) {
    static Area around(Point centre, double width, double height) {
        return new Area(centre.x() - width / 2, centre.y() - height / 2, width, height);
    }

    double right() {
        return left + width;
    }

    double bottom() {
        return top + height;
    }

    Point centre() {
        return new Point(left + width / 2, top + height / 2);
    }

    Point topCentre() {
        return new Point(left + width / 2, top);
    }

    Area inset(double sides, double ends) {
        return around(centre(), width - 2 * sides, height - 2 * ends);
    }

    /** Returns a strip of the full width that starts this far below the top. */
    Area strip(double offset, double stripHeight) {
        return new Area(left, top + offset, width, stripHeight);
    }

    /** Returns what remains if this much is cut off at the top. */
    Area below(double offset) {
        return strip(offset, height - offset);
    }

    /** Returns this area, moved sideways as little as possible to lie within another. */
    Area keptWithin(Area bounds) {
        return new Area(Math.max(bounds.left, Math.min(left, bounds.right() - width)), top, width, height);
    }

    boolean overlaps(Area other) {
        return left < other.right() && other.left < right() && top < other.bottom() && other.top < bottom();
    }

    /** Returns the factor by which a shape of this size is scaled to just fit. */
    double scaleFor(double shapeWidth, double shapeHeight) {
        return Math.min(width / shapeWidth, height / shapeHeight);
    }

    /** Divides this area into equal cells, row by row. */
    List<Area> cells(int count, int columns) {
        double cellWidth = width / columns;
        double cellHeight = height / Math.ceilDiv(count, columns);
        return IntStream.range(0, count)
                .mapToObj(i -> new Area(
                        left + (i % columns) * cellWidth,
                        top + Math.floorDiv(i, columns) * cellHeight,
                        cellWidth,
                        cellHeight))
                .toList();
    }
}
