package io.ticketing.app.console.views.keys.details;

import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * Arranges the sections of a key's details. A pane has them in one column. An opened key has its finding and its timeline
 * beside them, or among them if the window is too narrow.
 */
final class DetailsLayout extends BorderPane {

    private static final double WIDE_EMS = 64;

    private enum Form {
        PANE,
        NARROW,
        WIDE
    }

    private final Node finding;
    private final Node contact;
    private final List<Node> present;
    private final Region timeline;
    private final List<Node> rest;
    private final VBox column = new VBox();
    private final ScrollPane scroll = Panes.scrolling(column);
    private Form form = Form.PANE;

    DetailsLayout(Node banner, Node contact, List<Node> present, Region timeline, List<Node> rest) {
        this.finding = Panes.column("details-finding", 0, banner);
        this.contact = Panes.column("details-finding", 0, contact);
        this.contact.managedProperty().bind(contact.visibleProperty());
        this.present = present;
        this.timeline = timeline;
        this.rest = rest;
        finding.managedProperty().bind(banner.visibleProperty());
        scroll.getStyleClass().add("details-column");
        setMinSize(0, 0);
        layOut();
    }

    void scrollToTop() {
        scroll.setVvalue(0);
    }

    /** Chooses the form. Call it from the periodic refresh, because a change during a layout pass would not reach the parents. */
    void arrange(boolean isOpened, double em) {
        // The layout has the width of the pane until the pass after the key was opened, so the scene's width decides.
        boolean isWide = getScene() != null && getScene().getWidth() >= WIDE_EMS * em;
        Form next = !isOpened ? Form.PANE : isWide ? Form.WIDE : Form.NARROW;
        if (next != form) {
            form = next;
            layOut();
            Retranslation.translateTree(this);
        }
    }

    private void layOut() {
        setLeft(null);
        setCenter(null);
        column.getChildren().setAll(present);
        if (form != Form.WIDE) {
            column.getChildren().add(contact);
        }
        if (form == Form.NARROW) {
            column.getChildren().add(timeline);
        }
        column.getChildren().addAll(rest);
        if (form == Form.WIDE) {
            VBox.setVgrow(timeline, Priority.ALWAYS);
            ScrollPane past = Panes.scrolling(new VBox(finding, contact, timeline));
            past.setFitToHeight(true);
            past.getStyleClass().add("details-past");
            setLeft(scroll);
            setCenter(past);
        } else {
            column.getChildren().addFirst(finding);
            setCenter(scroll);
        }
    }
}
