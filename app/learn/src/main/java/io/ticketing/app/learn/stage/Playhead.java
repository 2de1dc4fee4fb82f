package io.ticketing.app.learn.stage;

import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.learn.simulation.scene.Transition;
import java.util.List;

/**
 * An instant in the playback of a run, which is all that the stage and the sequence diagram need.
 *
 * @param steps the transitions of each step that has begun
 * @param progress how many transitions of the last step have been played; 1.5 is the middle of the second
 */
public record Playhead(SceneState start, List<List<Transition>> steps, double progress) {
    public Playhead {
        steps = List.copyOf(steps);
    }

    /** Returns the instant at which all these steps have been played. */
    public static Playhead after(SceneState start, List<List<Transition>> steps) {
        return new Playhead(start, steps, steps.isEmpty() ? 0 : steps.getLast().size());
    }

    public boolean isMoving() {
        return progress < lastStep().size();
    }

    /** Returns the scene at this instant. Clocks run evenly; all else changes at the end of a transition. */
    public SceneState scene() {
        int played = (int) progress;
        SceneState before =
                played == 0 ? beforeLastStep() : lastStep().get(played - 1).after();
        return isMoving()
                ? SceneInterpolation.between(before, lastStep().get(played).after(), progress - played)
                : before;
    }

    public List<Transition> lastStep() {
        return steps.isEmpty() ? List.of() : steps.getLast();
    }

    public SceneState beforeLastStep() {
        return sceneAfter(Math.max(0, steps.size() - 1));
    }

    SceneState afterLastStep() {
        return sceneAfter(steps.size());
    }

    /** Returns how much of a transition of the last step has been played, from 0 to 1. */
    double shareOf(int transition) {
        return Math.clamp(progress - transition, 0, 1);
    }

    private SceneState sceneAfter(int stepCount) {
        return steps.subList(0, stepCount).reversed().stream()
                .filter(step -> !step.isEmpty())
                .findFirst()
                .map(step -> step.getLast().after())
                .orElse(start);
    }
}
