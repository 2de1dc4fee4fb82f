package io.ticketing.app.learn.stage;

import io.ticketing.app.learn.simulation.scene.ClientState;
import io.ticketing.app.learn.simulation.scene.Party;
import io.ticketing.app.learn.simulation.scene.ResourceState;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import java.util.List;

/**
 * Draws the stage as large as the space allows. The top shows the truth on the servers and resources, the bottom shows
 * what each client believes, and messages travel between them.
 */
public final class StageRenderer {
    private StageRenderer() {}

    /** Draws the stage in the current language. Any thread may call it. A builder that is higher than wide gets the layout for a phone. */
    public static void draw(DrawingBuilder builder, Playhead playhead) {
        if (builder.width() <= 0 || builder.height() <= 0) {
            return;
        }
        StageLayout layout = new StageLayout(playhead.afterLastStep(), builder.width() / builder.height());
        Sketch sketch = new Sketch(builder, 1)
                .within(
                        new Area(0, 0, builder.width(), builder.height()),
                        layout.bounds().width(),
                        layout.bounds().height());
        SceneState scene = playhead.scene();
        List<Flight> flights = Flight.at(playhead);
        if (scene.nodes().size() > 1) {
            new ClusterFigure(layout, scene, flights).draw(sketch);
        } else if (StageLayout.showsServer(playhead.afterLastStep())) {
            new ServerFigure(scene, layout.of(new Party.Node(0))).draw(sketch);
        }
        for (ResourceState resource : scene.resources()) {
            new ResourceFigure(resource, scene).draw(sketch, layout.of(new Party.Resource(resource.name())));
        }
        for (ClientState client : scene.clients()) {
            new ClientFigure(client, scene).draw(sketch, layout.of(new Party.Client(client.name())));
        }
        new NetworkFigure(layout, scene, flights).draw(sketch);
    }
}
