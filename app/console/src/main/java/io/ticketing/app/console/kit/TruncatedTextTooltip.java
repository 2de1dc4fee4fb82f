package io.ticketing.app.console.kit;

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
 * Shows a tooltip with the full text when the pointer is over truncated text, such as a long key. It covers every cell,
 * label and drawing of a window, so that no view has to do this itself. Use it only on the JavaFX thread.
 */
public final class TruncatedTextTooltip {
    /** This width fits into a cell's tooltip, including its padding. */
    private static final double WIDTH = LiveCell.HINT_WIDTH - 30;

    private final Label fullTextLabel = new Label() {
        // Computes the height for the wrapped text. A tooltip asks without giving a width, which would yield the height
        // of one line.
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

    private TruncatedTextTooltip() {
        fullTextLabel.setId("whole-text");
        fullTextLabel.setWrapText(true);

        tooltip.setShowDuration(Duration.INDEFINITE);
    }

    /** Installs the tooltip for everything inside the given node. */
    public static void install(Node root) {
        // An event filter runs before the tooltips' handlers, so they still see this same mouse move.
        root.addEventFilter(MouseEvent.MOUSE_MOVED, new TruncatedTextTooltip()::moved);
    }

    private void moved(MouseEvent event) {
        for (Node node = event.getPickResult().getIntersectedNode(); node != null; node = node.getParent()) {
            if (node instanceof Labeled labeled && needsTooltip(labeled)) {
                attach(node, labeled.getTooltip());
                // Bind the text, because the rows of a live table move under the pointer.
                fullTextLabel.textProperty().bind(labeled.textProperty());
                return;
            }
            if (node instanceof DrawingPane drawing) {
                drawing.cutTextAt(event.getSceneX(), event.getSceneY())
                        .ifPresentOrElse(
                                text -> {
                                    attach(drawing, null);
                                    fullTextLabel.setText(text);
                                },
                                this::detach);
                return;
            }
        }
        detach();
    }

    private static boolean needsTooltip(Labeled labeled) {
        Tooltip own = labeled.getTooltip();
        String text = labeled.getText();
        return text != null
                && labeled.isTextTruncated()
                && (own == null || !String.valueOf(own.getText()).contains(text));
    }

    /**
     * Attaches the full text to a node. If the node has its own tooltip, the full text appears in that tooltip, above
     * its text.
     */
    private void attach(Node node, @Nullable Tooltip own) {
        Tooltip shown = own == null ? tooltip : own;
        if (node.equals(pointedAt) && fullTextLabel.equals(shown.getGraphic())) {
            return;
        }
        detach();
        pointedAt = node;
        if (own == null) {
            Tooltip.install(node, tooltip);
        }
        shown.setContentDisplay(own == null ? ContentDisplay.GRAPHIC_ONLY : ContentDisplay.TOP);
        shown.setGraphic(fullTextLabel);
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
        fullTextLabel.textProperty().unbind();
        pointedAt = null;
    }
}
