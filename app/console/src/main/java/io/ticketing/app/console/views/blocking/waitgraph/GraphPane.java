package io.ticketing.app.console.views.blocking.waitgraph;

import io.ticketing.app.console.kit.DrawingPane;
import io.ticketing.app.console.kit.ThemeColours;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Cursor;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.StackPane;

/** Shows the wait graph as a scrollable picture. A click on a box opens its key or client. */
final class GraphPane extends StackPane {
    private static final double SCROLL_BAR_EMS = 1.5;

    private final WaitGraphFormatter formatter;
    private final WaitGraphViewModel model;
    private final ThemeColours colours = new ThemeColours();
    private final DrawingPane picture =
            new DrawingPane(colours, builder -> renderer().draw(builder));
    private Object drawn = List.of();

    GraphPane(WaitGraphFormatter formatter, WaitGraphViewModel model, Consumer<Subject> open, Runnable touched) {
        this.formatter = formatter;
        this.model = model;
        picture.setOnMouseMoved(event -> {
            touched.run();
            picture.setCursor(at(event).isPresent() ? Cursor.HAND : Cursor.DEFAULT);
        });
        picture.setOnMouseClicked(event -> at(event).ifPresent(open));
        ScrollPane scroll = new ScrollPane(picture);
        scroll.setId("wait-picture");
        scroll.setFitToWidth(true);
        scroll.setFitToHeight(true);
        getChildren().addAll(colours.node(), scroll);
    }

    private Optional<Subject> at(MouseEvent event) {
        return renderer().at(event.getX() / colours.em(), event.getY() / colours.em());
    }

    private WaitGraphRenderer renderer() {
        return new WaitGraphRenderer(
                formatter, List.copyOf(model.links()), model::isOnCycle, getWidth() / colours.em() - SCROLL_BAR_EMS);
    }

    /** Redraws the picture if it has changed. The waits that it shows are updated at most once per second. */
    void tick() {
        List<?> now = List.of(
                List.copyOf(model.links()),
                List.copyOf(model.cycles()),
                colours.of(ThemeColour.SURFACE),
                colours.em(),
                getWidth());
        if (!now.equals(drawn)) {
            drawn = now;
            WaitGraphRenderer renderer = renderer();
            picture.setMinSize(renderer.width(colours.em()), renderer.height(colours.em()));
            picture.draw();
        }
    }
}
