package io.ticketing.app.console.kit;

import io.ticketing.app.console.fx.Ticker;
import javafx.css.PseudoClass;
import javafx.scene.layout.Region;

/**
 * Shows the remaining lease as a shrinking bar. The bar is hatched when little is left, so that color is not the only
 * cue.
 */
public final class LeaseBar extends Region {
    private static final PseudoClass LOW = PseudoClass.getPseudoClass("low");
    private static final double LOW_SHARE = 0.1;
    private static final double HEIGHT = 8;

    private final Region fill = new Region();
    private double share;

    public LeaseBar() {
        getStyleClass().add("lease-bar");
        fill.getStyleClass().add("lease-fill");
        fill.setManaged(false);
        getChildren().add(fill);
        setMinSize(24, HEIGHT);
        setPrefSize(64, HEIGHT);
        setMaxHeight(HEIGHT);
    }

    /** Sets the filled fraction of the bar, from 0 to 1. */
    public void setShare(double next) {
        double clamped = Math.clamp(next, 0, 1);
        if (clamped != share) {
            Ticker.keepCounting(this);
        }
        share = clamped;
        pseudoClassStateChanged(LOW, share < LOW_SHARE);
        placeFill();
    }

    private void placeFill() {
        double width = Math.rint(getWidth() * share * 2) / 2;
        if (fill.getWidth() != width || fill.getHeight() != getHeight()) {
            fill.resizeRelocate(0, 0, width, getHeight());
        }
    }

    @Override
    protected void layoutChildren() {
        placeFill();
    }
}
