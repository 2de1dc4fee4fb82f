package io.ticketing.app.learn.simulation;

import io.ticketing.app.learn.simulation.scene.SceneEvent.Fate;

/** What the network does to a request and to its reply. */
public record Route(Fate request, Fate reply) {
    public static final Route DIRECT = new Route(Fate.DELIVERED, Fate.DELIVERED);
}
