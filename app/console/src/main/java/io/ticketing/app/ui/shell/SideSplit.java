package io.ticketing.app.ui.shell;

import io.ticketing.app.settings.Layout;
import java.util.function.Consumer;
import javafx.geometry.Orientation;
import javafx.scene.control.SplitPane;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;

/** A main part and a side that can give way; the divider comes back to where the operator left it. On the JavaFX thread. */
final class SideSplit extends SplitPane {
    private final Region side;
    private double share;
    private boolean isPlaced;

    /** @param share of the main part, until the operator or a layout says otherwise */
    SideSplit(Orientation orientation, double share, Region main, Region side) {
        super(main, side);
        this.side = side;
        this.share = share;
        setOrientation(orientation);
        // What has no room would else be cut on both sides.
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

    /** Has layouts keep the divider under this name. */
    void keepIn(LayoutPerServer layouts, String name) {
        Consumer<Layout> show = layout -> {
            share = layout.splits().getOrDefault(name, share);
            isPlaced = false;
        };
        layouts.add(new LayoutPerServer.Part(layout -> layout.withSplit(name, share), show));
        show.accept(layouts.now());
    }

    /** Shows the side, at least so many pixels wide, or lets it give way. */
    void showSide(boolean isWanted, double leastWidth) {
        double least = isWanted ? leastWidth : 0;
        if (!isPlaced || isWanted != side.isVisible() || least != side.getMinWidth()) {
            isPlaced = true;
            side.setVisible(isWanted);
            side.setMinWidth(least);
            double most = isWanted ? Double.MAX_VALUE : 0;
            side.setMaxSize(most, most);
            setDividerPositions(isWanted ? share : 1);
        }
    }
}
