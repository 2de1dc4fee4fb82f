package io.ticketing.app.learn.stage;

import io.ticketing.app.learn.simulation.scene.SceneEvent;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.learn.simulation.scene.Transition;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Moves a {@link Playhead} through the transitions of a step as real time passes. This class is not thread-safe. */
public final class TransitionPlayer {
    private static final double TRAVEL_NANOS = 0.8e9;
    private static final double PASSING_NANOS = 1.2e9;
    private static final double MARK_NANOS = 0.3e9;

    /** A step with many transitions, such as an election, is played faster to end within this time. */
    private static final double MAX_STEP_NANOS = 6e9;

    private final BooleanSupplier isMotionReduced;
    private Playhead playhead;

    /**
     * Creates a player that rests at the start.
     *
     * @param isMotionReduced while it returns true, every step is shown at its end at once
     */
    public TransitionPlayer(BooleanSupplier isMotionReduced, SceneState start) {
        this.isMotionReduced = isMotionReduced;
        this.playhead = Playhead.after(start, List.of());
    }

    /** Jumps to the end of these steps. */
    public void show(SceneState start, List<List<Transition>> steps) {
        playhead = Playhead.after(start, steps);
    }

    /** Starts to play the last of these steps. */
    public void play(SceneState start, List<List<Transition>> steps) {
        playhead = isMotionReduced.getAsBoolean() ? Playhead.after(start, steps) : new Playhead(start, steps, 0);
    }

    /** Advances the playback by this much real time. */
    public void elapse(long nanos) {
        List<Transition> step = playhead.lastStep();
        double stepNanos =
                step.stream().mapToDouble(TransitionPlayer::durationNanos).sum();
        double leftNanos =
                isMotionReduced.getAsBoolean() ? Double.MAX_VALUE : nanos * Math.max(1, stepNanos / MAX_STEP_NANOS);
        double progress = playhead.progress();
        for (int i = (int) progress; i < step.size() && leftNanos > 0; i++) {
            double duration = durationNanos(step.get(i));
            double neededNanos = (i + 1 - progress) * duration;
            progress = leftNanos >= neededNanos ? i + 1 : progress + leftNanos / duration;
            leftNanos -= neededNanos;
        }
        playhead = new Playhead(playhead.start(), playhead.steps(), progress);
    }

    /** Jumps to the end of the step that is being played. */
    public void finish() {
        show(playhead.start(), playhead.steps());
    }

    public boolean isMoving() {
        return playhead.isMoving();
    }

    public Playhead playhead() {
        return playhead;
    }

    private static double durationNanos(Transition transition) {
        return transition.events().stream()
                .mapToDouble(event -> switch (event) {
                    case SceneEvent.Travel _ -> TRAVEL_NANOS;
                    case SceneEvent.TimePasses _ -> PASSING_NANOS;
                    case SceneEvent.Mark _ -> MARK_NANOS;
                })
                .max()
                .orElse(MARK_NANOS);
    }
}
