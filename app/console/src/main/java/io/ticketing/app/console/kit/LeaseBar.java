package io.ticketing.app.console.kit;

import io.ticketing.app.console.fx.Ticker;
import io.ticketing.observer.ObservedHolder;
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

    /** A longer countdown shows whole seconds and its bar creeps, so the window's calm rate is enough for it. */
    private static final long TENTHS_BELOW_NANOS = 10_000_000_000L;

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

    /** Shows what is left of a running lease. Call it at every tick. */
    public void countDown(ObservedHolder holder, long nowNanos) {
        double before = share;
        long leftNanos = holder.leaseEndsNanos() - nowNanos;
        setShare(leftNanos / (holder.leaseMillis() * 1e6));
        if (share != before && leftNanos < TENTHS_BELOW_NANOS) {
            Ticker.keepCounting(this);
        }
    }

    /** Sets the filled fraction of the bar, from 0 to 1. */
    public void setShare(double next) {
        share = Math.clamp(next, 0, 1);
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
