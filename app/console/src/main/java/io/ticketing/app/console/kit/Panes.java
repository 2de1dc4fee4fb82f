package io.ticketing.app.console.kit;

import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.controlsfx.control.MasterDetailPane;

/** Creates the layouts that several views use. Gaps are in pixels. Use this class only on the JavaFX thread. */
public final class Panes {
    private Panes() {}

    /** Creates a row whose nodes are centered vertically. */
    public static HBox row(double gap, Node... parts) {
        HBox row = new HBox(gap, parts);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    public static VBox column(String styleClass, double gap, Node... parts) {
        VBox column = new VBox(gap, parts);
        column.getStyleClass().add(styleClass);
        return column;
    }

    /** Creates a spacer that pushes the rest of its row to the right. */
    public static Region spacer() {
        Region spacer = new Region();
        HBox.setHgrow(spacer, Priority.ALWAYS);
        return spacer;
    }

    /** Creates a pane that scrolls only vertically. */
    public static ScrollPane scrolling(Node content) {
        ScrollPane scroll = new ScrollPane(content);
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        // JavaFX caches the viewport as an image, and renders all of it again whenever one label in it changes.
        scroll.skinProperty().subscribe(() -> scroll.getChildrenUnmodifiable().forEach(part -> part.setCache(false)));
        return scroll;
    }

    /**
     * Creates a pane whose detail is closed at first, and is outside the scene while it is closed.
     *
     * @param share the master's fraction of the space while the detail is open
     */
    public static MasterDetailPane masterDetail(double share, Node master, Side side, Node detail) {
        MasterDetailPane pane = new MasterDetailPane(side, master, detail, false);
        pane.setDividerPosition(share);
        // A sliding detail would make a table fit its columns again in every frame.
        pane.setAnimated(false);
        pane.setFocusTraversable(false);
        // The skin fixes the detail's size, but a divider's position is saved as a fraction.
        pane.skinProperty().subscribe(() -> SplitPane.setResizableWithParent(detail, true));
        detail.visibleProperty().bind(pane.showDetailNodeProperty());
        return pane;
    }

    /** Creates a vertical split pane whose upper part starts with the given fraction of the height. */
    public static SplitPane split(double share, Node upper, Node lower) {
        SplitPane split = new SplitPane(upper, lower);
        split.setOrientation(Orientation.VERTICAL);
        split.setDividerPositions(share);
        return split;
    }
}
