package io.ticketing.app.learn.simulation;

import io.ticketing.app.learn.simulation.scene.Transition;
import java.util.List;

/**
 * What has happened in a world, in order.
 *
 * @param effects what the lock service has decided, whether or not a client has heard of it
 */
public record History(List<Transition> transitions, List<StepEffect> effects, List<Verdict> verdicts) {}
