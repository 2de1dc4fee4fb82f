package io.ticketing.app.ui.overview;

import io.ticketing.app.ui.kit.Panes;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** What the room and the wall have in common: nodes, findings and charts. */
final class Summary extends VBox {
    private final OverviewViewModel model;
    private final NodesLine nodes;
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
        HBox top = Panes.row(8, nodes);
        top.getChildren().addAll(tools);
        HBox.setHgrow(nodes, Priority.ALWAYS);
        setVgrow(charts, Priority.ALWAYS);
        getChildren().addAll(top, headline, charts);
    }

    /** Shows the newest situation; returns whether that is another than before. */
    @SuppressWarnings("ReferenceEquality") // An unchanged one is the same object, and a large one.
    boolean refresh() {
        model.refresh();
        charts.fit();
        if (model.situation() == shown) {
            return false;
        }
        shown = model.situation();
        nodes.show(shown.state().nodes());
        headline.show(model.findings());
        charts.show(shown);
        return true;
    }
}
