package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.kit.Panes;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.text.Font;

/**
 * Arranges the parts of a story. The details are normally beside the stage, and the caption is below both. When the
 * details are folded away, everything else stands in their place, so that the stage has the whole height.
 */
final class StoryLayout extends BorderPane {
    private static final double STAGE_SHARE = 0.66;

    /** The width that the tabs of the details need. */
    private static final double DETAILS_EMS = 25;

    /** The width that the widest row of a form needs. */
    private static final double FOLDED_EMS = 21.5;

    private final Region head;
    private final Region details;
    private final Caption caption;
    private final ObservableValue<Font> font;
    private final VBox side = new VBox();
    private final SplitPane sides;
    private double fittedShare = STAGE_SHARE;

    StoryLayout(Region stage, Region head, Region details, Caption caption, ObservableValue<Font> font) {
        this.head = head;
        this.details = details;
        this.caption = caption;
        this.font = font;
        this.sides = new SplitPane(stage, side);
        stage.setMinSize(0, 0);
        side.setMinSize(0, 0);
        details.setMinSize(0, 0);
        // The details take the height that is left. With a preferred height, they would squeeze the head.
        details.setPrefHeight(0);
        // Folded details stay in the scene, where a change of language reaches them.
        details.managedProperty().bind(details.visibleProperty());
        VBox.setVgrow(details, Priority.ALWAYS);
        sides.setDividerPositions(STAGE_SHARE);
        font.subscribe(this::fitSide);
        widthProperty().subscribe(this::fitSide);
        setCenter(sides);
        setMinSize(0, 0);
    }

    void arrange(boolean isFolded) {
        setBottom(null);
        details.setVisible(!isFolded);
        if (isFolded) {
            side.getChildren().setAll(details, scrollingHead(), caption);
        } else {
            side.getChildren().setAll(head, details);
            setBottom(caption);
        }
        caption.placeBesideStage(isFolded);
        fitSide();
    }

    private Node scrollingHead() {
        ScrollPane scroll = Panes.scrolling(new VBox(head));
        // A scroll pane asks for the height that its content has at an unlimited width.
        scroll.prefHeightProperty().bind(head.heightProperty());
        scroll.setMinHeight(0);
        return scroll;
    }

    /** Widens the side if the zoom needs it. */
    private void fitSide() {
        double em = font.getValue().getSize();
        double sideEms = details.isVisible() ? DETAILS_EMS : FOLDED_EMS;
        double share = Math.clamp(1 - sideEms * em / Math.max(1, getWidth()), 0.5, STAGE_SHARE);
        // The user may have dragged the divider.
        if (share != fittedShare) {
            fittedShare = share;
            sides.setDividerPositions(share);
        }
    }
}
