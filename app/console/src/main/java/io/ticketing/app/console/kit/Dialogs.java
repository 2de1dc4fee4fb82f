package io.ticketing.app.console.kit;

import javafx.geometry.Rectangle2D;
import javafx.scene.control.DialogPane;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;
import javafx.stage.Screen;
import javafx.stage.Window;

/** Fits a {@link ConsoleDialog} and its texts to the space that they have. */
public final class Dialogs {
    /** The allowance for the title bar and the borders, in pixels. */
    private static final double WINDOW_FRAME = 48;

    private Dialogs() {}

    /**
     * Sizes an open dialog to its content. Content that does not fit on the screen scrolls, so that the buttons stay
     * visible.
     */
    public static void fit(DialogPane pane) {
        Window window = pane.getScene() == null ? null : pane.getScene().getWindow();
        if (window == null || !window.isShowing()) {
            return;
        }
        Rectangle2D screen = Screen.getScreensForRectangle(
                        window.getX() + window.getWidth() / 2, window.getY() + window.getHeight() / 2, 1, 1)
                .stream()
                .findFirst()
                .orElseGet(Screen::getPrimary)
                .getVisualBounds();
        pane.applyCss();
        pane.setPrefSize(Region.USE_COMPUTED_SIZE, Region.USE_COMPUTED_SIZE);
        double wanted = Math.min(pane.prefWidth(-1), pane.maxWidth(-1));
        double width = Math.min(wanted, screen.getWidth() - WINDOW_FRAME);
        double height = Math.min(pane.prefHeight(width), screen.getHeight() - WINDOW_FRAME);
        if (pane.getContent() instanceof SteadyContent) {
            pane.setPrefSize(width, height);
        } else if (width < wanted || height < pane.prefHeight(width)) {
            letScroll(pane);
            pane.setPrefSize(width, height);
        }
        window.sizeToScene();
        window.setX(Math.max(screen.getMinX(), Math.min(window.getX(), screen.getMaxX() - width)));
        window.setY(Math.max(screen.getMinY(), Math.min(window.getY(), screen.getMaxY() - height - WINDOW_FRAME)));
    }

    private static void letScroll(DialogPane pane) {
        if (!(pane.getContent() instanceof ScrollPane)) {
            ScrollPane scroll = new ScrollPane(pane.getContent());
            scroll.setFitToWidth(true);
            pane.setContent(scroll);
        }
    }

    /** Wraps a label's text over as many lines as it needs. A label without text takes no space. */
    public static void wrap(Label label, double width) {
        label.setWrapText(true);
        Ems.maxWidth(label, width);
        label.setMinHeight(Region.USE_PREF_SIZE);
        label.managedProperty().bind(label.textProperty().isNotEmpty());
        label.mouseTransparentProperty().bind(label.textProperty().isEmpty());
        // An unmanaged label keeps its last bounds. They would stretch its parent's bounds, so that the parent would
        // catch the clicks on whatever has moved there.
        label.textProperty().addListener((_, _, text) -> {
            if (text == null || text.isEmpty()) {
                label.resizeRelocate(0, 0, 0, 0);
            }
        });
    }
}
