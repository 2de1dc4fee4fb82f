package io.ticketing.app.console.shell;

import io.ticketing.app.operations.settings.Layout;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.geometry.Rectangle2D;

/**
 * Computes where to restore a window, given that screens may have been removed or resized since its bounds were saved.
 * Its methods are pure functions.
 */
final class WindowPlacement {
    /** On Windows, a window has an invisible border of up to this many pixels at its sides and its bottom. */
    private static final double BORDER = 8;

    private WindowPlacement() {}

    /**
     * Returns the wanted bounds if the window is whole there, on one screen or across several. Otherwise it fits the
     * window into the nearest screen.
     *
     * @param screens the visual bounds of the screens, without task bars; there must be at least one
     */
    static Layout.Window on(List<Rectangle2D> screens, Layout.Window wanted) {
        return corners(wanted).allMatch(corner -> screens.stream().anyMatch(screen -> screen.contains(corner)))
                ? wanted
                : inside(nearest(screens, wanted), wanted);
    }

    private static Stream<Point2D> corners(Layout.Window window) {
        double left = window.x() + BORDER;
        double right = window.x() + window.width() - BORDER;
        return Stream.of(window.y(), window.y() + window.height() - BORDER)
                .flatMap(y -> Stream.of(new Point2D(left, y), new Point2D(right, y)));
    }

    private static Rectangle2D nearest(List<Rectangle2D> screens, Layout.Window window) {
        return screens.stream()
                .min(Comparator.comparingDouble(screen -> distance(screen, window)))
                .orElseThrow();
    }

    private static double distance(Rectangle2D screen, Layout.Window window) {
        double x = window.x() + window.width() / 2;
        double y = window.y() + window.height() / 2;
        double across = Math.clamp(x, screen.getMinX(), screen.getMaxX()) - x;
        double down = Math.clamp(y, screen.getMinY(), screen.getMaxY()) - y;
        return Math.hypot(across, down);
    }

    private static Layout.Window inside(Rectangle2D screen, Layout.Window window) {
        double width = Math.min(window.width(), screen.getWidth());
        double height = Math.min(window.height(), screen.getHeight());
        return new Layout.Window(
                Math.clamp(window.x(), screen.getMinX(), screen.getMinX() + (screen.getWidth() - width)),
                Math.clamp(window.y(), screen.getMinY(), screen.getMinY() + (screen.getHeight() - height)),
                width,
                height,
                window.maximized());
    }
}
