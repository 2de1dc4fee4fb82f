package io.ticketing.app.world;

import io.ticketing.app.scene.Transition;
import java.util.List;

/**
 * What has happened in a world, in order.
 *
 * @param effects what the lock service has decided, whether or not a client has heard of it
 */
public record History(List<Transition> transitions, List<StepEffect> effects, List<Verdict> verdicts) {}
