package io.ticketing.app.console.shell;

import io.ticketing.app.operations.settings.Layout;
import java.util.Comparator;
import java.util.List;
import javafx.geometry.Rectangle2D;

/**
 * Computes where to restore a window, given that screens may have been removed or resized since its bounds were saved.
 * Its methods are pure functions.
 */
final class WindowPlacement {
    /** The part of the title bar that must be on a screen, so that the user can see and drag it. */
    private static final double GRIP_WIDTH = 120;

    private static final double GRIP_HEIGHT = 24;

    private WindowPlacement() {}

    /**
     * Returns the wanted bounds if the title bar can be reached there. Otherwise it fits the window into the nearest
     * screen.
     *
     * @param screens the visual bounds of the screens, without task bars; there must be at least one
     */
    static Layout.Window on(List<Rectangle2D> screens, Layout.Window wanted) {
        return screens.stream().anyMatch(screen -> isInReach(screen, wanted))
                ? wanted
                : inside(nearest(screens, wanted), wanted);
    }

    private static boolean isInReach(Rectangle2D screen, Layout.Window window) {
        double left = Math.max(screen.getMinX(), window.x());
        double right = Math.min(screen.getMaxX(), window.x() + window.width());
        return right - left >= GRIP_WIDTH
                && window.y() >= screen.getMinY()
                && window.y() + GRIP_HEIGHT <= screen.getMaxY();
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
                Math.clamp(window.x(), screen.getMinX(), screen.getMaxX() - width),
                Math.clamp(window.y(), screen.getMinY(), screen.getMaxY() - height),
                width,
                height,
                window.maximized());
    }
}
