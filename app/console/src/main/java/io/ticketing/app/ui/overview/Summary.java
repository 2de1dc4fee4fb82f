package io.ticketing.app.ui.overview;

import io.ticketing.app.ui.kit.Panes;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** What the room and the wall have in common: nodes, findings and charts. */
final class Summary extends VBox {
    private final OverviewViewModel model;
    private final NodesLine nodes;
    private final BorderPane top = new BorderPane();
    private final HBox tools;
    private final Headline headline;
    private final ChartsPane charts;
    private @Nullable Situation shown;

    /** With these at the right of the nodes. */
    Summary(OverviewViewModel model, Destinations destinations, Node... tools) {
        this.model = model;
        this.nodes = new NodesLine(destinations);
        this.headline = new Headline(model.situation().names(), destinations);
        this.charts = new ChartsPane(model.situation(), destinations);
        getStyleClass().add("overview-summary");
        this.tools = Panes.row(8, tools);
        this.tools.setAlignment(Pos.CENTER_RIGHT);
        top.setCenter(nodes);
        top.setRight(this.tools);
        top.setMinWidth(0);
        setVgrow(charts, Priority.ALWAYS);
        getChildren().addAll(top, headline, charts);
    }

    /** Shows the newest situation; returns whether that is another than before. */
    @SuppressWarnings("ReferenceEquality") // An unchanged one is the same object, and a large one.
    boolean refresh() {
        model.refresh();
        charts.fit();
        placeTools();
        if (model.situation() == shown) {
            return false;
        }
        shown = model.situation();
        nodes.show(shown.state());
        headline.show(model.findings());
        charts.show(shown);
        return true;
    }

    /** Above the nodes where there is no room beside them. */
    private void placeTools() {
        boolean fit = getWidth() == 0 || nodes.minWidth(-1) + tools.prefWidth(-1) <= getWidth();
        if (fit != (top.getRight() != null)) {
            top.getChildren().remove(tools);
            (fit ? top.rightProperty() : top.topProperty()).set(tools);
        }
    }
}
