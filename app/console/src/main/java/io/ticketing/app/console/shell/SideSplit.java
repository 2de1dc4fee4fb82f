package io.ticketing.app.console.shell;

import io.ticketing.app.operations.settings.Layout;
import java.util.function.Consumer;
import javafx.geometry.Orientation;
import javafx.scene.control.SplitPane;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;

/**
 * A split pane whose side pane can be hidden. When the side pane reappears, the divider returns to where the operator
 * left it. Use it only on the JavaFX thread.
 */
final class SideSplit extends SplitPane {
    private final Region side;
    private double share;
    private boolean isPlaced;

    /**
     * Creates the split pane.
     *
     * @param share the initial fraction for the main pane, until the operator or a layout changes it
     */
    SideSplit(Orientation orientation, double share, Region main, Region side) {
        super(main, side);
        this.side = side;
        this.share = share;
        setOrientation(orientation);
        // Otherwise, content that does not fit would be clipped on both sides.
        main.setMinSize(0, 0);
        side.setMinSize(0, 0);
        setDividerPositions(share);
        layoutBoundsProperty().addListener((_, _, _) -> isPlaced = false);
        addEventFilter(MouseEvent.MOUSE_RELEASED, this::noteDrag);
    }

    private void noteDrag(MouseEvent event) {
        if (!event.isStillSincePress() && side.isVisible()) {
            share = getDividerPositions()[0];
        }
    }

    /** Saves and restores the divider's position as part of each server's window layout, under the given name. */
    void persistIn(ServerLayouts layouts, String name) {
        Consumer<Layout> show = layout -> {
            share = layout.splits().getOrDefault(name, share);
            isPlaced = false;
        };
        layouts.add(new ServerLayouts.Part(layout -> layout.withSplit(name, share), show));
        show.accept(layouts.now());
    }

    /** Shows the side pane with the given minimum width in pixels, or hides it. */
    void showSide(boolean isWanted, double minWidth) {
        double min = isWanted ? minWidth : 0;
        if (!isPlaced || isWanted != side.isVisible() || min != side.getMinWidth()) {
            isPlaced = true;
            side.setVisible(isWanted);
            side.setMinWidth(min);
            double max = isWanted ? Double.MAX_VALUE : 0;
            side.setMaxSize(max, max);
            setDividerPositions(isWanted ? share : 1);
        }
    }
}
