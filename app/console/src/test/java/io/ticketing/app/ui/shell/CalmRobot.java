package io.ticketing.app.ui.shell;

import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import javafx.geometry.BoundingBox;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.MouseButton;
import org.testfx.api.FxRobot;
import org.testfx.matcher.base.NodeMatchers;
import org.testfx.robot.Motion;
import org.testfx.service.query.PointQuery;
import org.testfx.service.query.impl.CallableBoundsPointQuery;
import org.testfx.util.WaitForAsyncUtils;

/**
 * Looks on the JavaFX thread for what it clicks. Asked by another thread, a node whose neighbours change works its bounds out
 * while they are laid out, and fails now and then.
 */
final class CalmRobot extends FxRobot {
    @Override
    public FxRobot clickOn(String query, Motion motion, MouseButton... buttons) {
        Node node = onFx(() -> lookup(query).match(NodeMatchers.isVisible()).query());
        return clickOn(node, motion, buttons);
    }

    /** Asked for again at the end of the way there, since it may have moved. */
    @Override
    public PointQuery point(Node node) {
        PointQuery place = onFx(() -> super.point(node));
        return new CallableBoundsPointQuery(() -> onFx(() -> spot(place.query())));
    }

    private static BoundingBox spot(Point2D at) {
        return new BoundingBox(at.getX(), at.getY(), 0, 0);
    }

    private static <T> T onFx(Callable<T> task) {
        return WaitForAsyncUtils.waitForAsyncFx(TimeUnit.SECONDS.toMillis(10), task);
    }
}
