package io.ticketing.app.ui.kit;

import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** The layouts that views repeat. Gaps are in pixels. On the JavaFX thread. */
public final class Panes {
    private Panes() {}

    /** Side by side, centred in height. */
    public static HBox row(double gap, Node... parts) {
        HBox row = new HBox(gap, parts);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    /** One below the other. */
    public static VBox column(String styleClass, double gap, Node... parts) {
        VBox column = new VBox(gap, parts);
        column.getStyleClass().add(styleClass);
        return column;
    }

    /** The strip above a table or a chart. */
    public static HBox bar(Node... parts) {
        HBox bar = row(8, parts);
        bar.getStyleClass().add("filter-bar");
        return bar;
    }

    /** The same, in lines below each other where one has no room for all. */
    public static FlowPane flowingBar(Node... parts) {
        FlowPane bar = new FlowPane(12, 6, parts);
        bar.getStyleClass().add("filter-bar");
        bar.setAlignment(Pos.CENTER_LEFT);
        return bar;
    }

    /** Pushes what follows it in a row to the right. */
    public static Region spacer() {
        Region spacer = new Region();
        HBox.setHgrow(spacer, Priority.ALWAYS);
        return spacer;
    }

    /** Scrolls up and down only. */
    public static ScrollPane scrolling(Node content) {
        ScrollPane scroll = new ScrollPane(content);
        scroll.setFitToWidth(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        return scroll;
    }

    /** One above the other with a divider; the upper one has this share of the height at first. */
    public static SplitPane split(double share, Node upper, Node lower) {
        SplitPane split = new SplitPane(upper, lower);
        split.setOrientation(Orientation.VERTICAL);
        split.setDividerPositions(share);
        return split;
    }
}
