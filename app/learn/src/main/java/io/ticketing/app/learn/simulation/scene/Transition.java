package io.ticketing.app.learn.simulation.scene;

import java.util.List;

/**
 * Events that are shown together, and the scene after them. A step consists of several transitions: first a request
 * travels and changes the server, and then the replies travel and change what the clients know.
 */
public record Transition(List<SceneEvent> events, SceneState after) {}
