package io.ticketing.app.learn.stage;

import static io.ticketing.app.operations.output.drawing.ThemeColour.ALARM;
import static io.ticketing.app.operations.output.drawing.ThemeColour.LINE;
import static io.ticketing.app.operations.output.drawing.ThemeColour.TEXT;

import io.ticketing.app.learn.simulation.scene.NodeState;
import io.ticketing.app.learn.simulation.scene.Party;
import io.ticketing.app.learn.simulation.scene.SceneEvent;
import io.ticketing.app.learn.simulation.scene.SceneState;
import java.util.List;

/** Draws the nodes of a cluster, the links between them, and the latest message on each link. */
final class ClusterFigure {
    private final StageLayout layout;
    private final SceneState scene;
    private final List<Flight> flights;

    ClusterFigure(StageLayout layout, SceneState scene, List<Flight> flights) {
        this.layout = layout;
        this.scene = scene;
        this.flights = flights;
    }

    void draw(Sketch sketch) {
        sketch.text(new Area(4, 40, 56, 22), Phrase.bold(SceneLabels.clock(scene.clockNanos()), TEXT, 22));
        Symbols.clock(sketch.at(new Point(32, 23), 0.9), scene.clockNanos(), TEXT);
        for (NodeState node : scene.nodes()) {
            new NodeFigure(node, scene).draw(sketch, layout.of(new Party.Node(node.slot())));
            scene.nodes().subList(0, node.slot()).forEach(earlier -> link(sketch, earlier, node));
        }
    }

    private void link(Sketch sketch, NodeState first, NodeState second) {
        Party.Node left = new Party.Node(first.slot());
        Party.Node right = new Party.Node(second.slot());
        Polyline link = layout.peerLink(left, right);
        boolean isCut = first.isCutOff() || second.isCutOff();
        if (isCut || first.role() == NodeState.Role.DOWN || second.role() == NodeState.Role.DOWN) {
            sketch.dashes(link, isCut ? ALARM : LINE, 2);
        } else {
            sketch.line(link, LINE, 3);
        }
        if (isCut) {
            Symbols.cross(sketch.at(link.at(Flight.MIDWAY), 0.8));
        }
        flights.reversed().stream()
                .filter(flight -> flight.isSent()
                        && List.of(left, right)
                                .containsAll(List.of(
                                        flight.message().from(),
                                        flight.message().to())))
                .findFirst()
                .ifPresent(flight ->
                        message(sketch, flight, flight.message().from().equals(left) ? link : link.reversed()));
    }

    private static void message(Sketch sketch, Flight flight, Polyline route) {
        flight.draw(sketch, route.upTo(flight.reached()), 0.8);
        if (!flight.isMoving() && flight.fate() == SceneEvent.Fate.DELIVERED) {
            Phrase label = flight.label(20);
            double span = Math.abs(route.at(1).x() - route.at(0).x());
            sketch.badge(Area.around(route.at(Flight.MIDWAY), Math.min(label.width() + 16, span - 14), 28), label);
        }
    }
}
