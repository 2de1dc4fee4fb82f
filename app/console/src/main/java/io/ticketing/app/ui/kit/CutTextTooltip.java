package io.ticketing.app.ui.kit;

import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.util.Duration;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/**
 * Shows the whole of a text that is cut, such as a long key, to whoever points at it: in every cell, label and drawing of a
 * window, so that no view has to think of it. On the JavaFX thread.
 */
public final class CutTextTooltip {
    /** Fits into the hint of a cell, with its padding. */
    private static final double WIDTH = LiveCell.HINT_WIDTH - 30;

    private final Label whole = new Label() {
        // A tooltip asks for the height without naming a width, which would leave room for one line.
        @Override
        protected double computePrefHeight(double width) {
            return super.computePrefHeight(WIDTH);
        }

        @Override
        protected double computePrefWidth(double height) {
            return Math.min(WIDTH, super.computePrefWidth(height));
        }
    };
    private final Tooltip tooltip = new Tooltip();
    private @Nullable Node pointedAt;
    private Subscription attached = Subscription.EMPTY;

    private CutTextTooltip() {
        whole.setId("whole-text");
        whole.setWrapText(true);

        tooltip.setShowDuration(Duration.INDEFINITE);
    }

    /** For everything within this node, from now on. */
    public static void install(Node root) {
        // A filter runs before the handlers of tooltips, which so see the same move.
        root.addEventFilter(MouseEvent.MOUSE_MOVED, new CutTextTooltip()::moved);
    }

    private void moved(MouseEvent event) {
        for (Node node = event.getPickResult().getIntersectedNode(); node != null; node = node.getParent()) {
            if (node instanceof Labeled labeled && needsHelp(labeled)) {
                attach(node, labeled.getTooltip());
                // The rows of a live table move under the pointer.
                whole.textProperty().bind(labeled.textProperty());
                return;
            }
            if (node instanceof DrawingPane drawing) {
                drawing.cutTextAt(event.getSceneX(), event.getSceneY())
                        .ifPresentOrElse(
                                text -> {
                                    attach(drawing, null);
                                    whole.setText(text);
                                },
                                this::detach);
                return;
            }
        }
        detach();
    }

    private static boolean needsHelp(Labeled labeled) {
        Tooltip own = labeled.getTooltip();
        String text = labeled.getText();
        return text != null
                && labeled.isTextTruncated()
                && (own == null || !String.valueOf(own.getText()).contains(text));
    }

    /** A tooltip that the node has of its own stays, with the text above its words. */
    private void attach(Node node, @Nullable Tooltip own) {
        Tooltip shown = own == null ? tooltip : own;
        if (node.equals(pointedAt) && whole.equals(shown.getGraphic())) {
            return;
        }
        detach();
        pointedAt = node;
        if (own == null) {
            Tooltip.install(node, tooltip);
        }
        shown.setContentDisplay(own == null ? ContentDisplay.GRAPHIC_ONLY : ContentDisplay.TOP);
        shown.setGraphic(whole);
        attached = () -> shown.setGraphic(null);
    }

    private void detach() {
        if (pointedAt == null) {
            return;
        }
        boolean hasOwn = pointedAt instanceof Labeled labeled && labeled.getTooltip() != null;
        if (!hasOwn) {
            Tooltip.uninstall(pointedAt, tooltip);
        }
        attached.unsubscribe();
        whole.textProperty().unbind();
        pointedAt = null;
    }
}
