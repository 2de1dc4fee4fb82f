package io.ticketing.app.console.views.learn;

import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.learn.lessons.run.ScenarioRun;
import io.ticketing.app.learn.lessons.run.StepReport;
import io.ticketing.app.learn.lessons.run.WireBytes;
import io.ticketing.app.learn.simulation.SentRequest;
import io.ticketing.app.learn.simulation.StepEffect;
import io.ticketing.app.learn.simulation.scene.SceneEvent;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.learn.simulation.scene.Transition;
import io.ticketing.app.learn.stage.Playhead;
import io.ticketing.app.learn.stage.TransitionPlayer;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Plays a scenario step by step on a private lock table, whose clock is stopped between steps. In prediction mode, each
 * request waits until the user has guessed which row of the specification applies to it. Use this class only on the
 * JavaFX thread.
 */
final class ScenarioViewModel {
    private static final long STEP_EVERY_NANOS = 4_000_000_000L;

    private final MatrixFormatter formatter = new MatrixFormatter();
    private final List<StepReport> reports = new ArrayList<>();
    private final TransitionPlayer player;
    private Scenario scenario;
    private ScenarioRun run;
    /**
     * The number of steps whose results are shown. It is less than the number of steps run after the user has stepped
     * back.
     */
    private int position;

    private SceneState start;
    private double speed = 1;
    private boolean predicting;
    private boolean playing;
    private long sinceStepNanos;
    private int guesses;
    private int rightGuesses;
    private Optional<Guess> lastGuess = Optional.empty();

    /** The row of the specification that the user guessed, and the row that actually applied. */
    record Guess(MatrixRow guessed, MatrixRow fired) {
        boolean isRight() {
            return guessed == fired;
        }
    }

    ScenarioViewModel(Scenario first, BooleanSupplier isMotionReduced) {
        scenario = first;
        run = new ScenarioRun(first);
        start = run.scene();
        player = new TransitionPlayer(isMotionReduced, start);
    }

    /** Starts the given scenario and resets the count of correct guesses. */
    void choose(Scenario chosen) {
        scenario = chosen;
        restart();
    }

    /** Continues at the same step, with the keys and resources named in the current language. */
    void translate() {
        scenario = ScenarioFiles.inCurrentLanguage(scenario);
        run = new ScenarioRun(scenario);
        start = run.scene();
        reports.replaceAll(_ -> run.next());
        player.show(start, transitions());
    }

    void restart() {
        run = new ScenarioRun(scenario);
        start = run.scene();
        reports.clear();
        moveTo(0);
        playing = false;
        guesses = 0;
        rightGuesses = 0;
    }

    /** Turns prediction mode on or off. In that mode, the user guesses which rule applies before each request runs. */
    void predict(boolean wanted) {
        predicting = wanted;
        if (scenario.isOpen() && !wanted && position == reports.size()) {
            step();
        }
    }

    /**
     * Adds a step, discarding any steps after the current position, and runs it unless the user must first guess which
     * rule applies. Does nothing if {@link #takesSteps} is false.
     */
    void add(Step step) {
        if (!takesSteps()) {
            return;
        }
        if (position < reports.size()) {
            reports.subList(position, reports.size()).clear();
            run = new ScenarioRun(scenario);
            for (StepReport kept : reports) {
                run.add(kept.step());
                run.next();
            }
        }
        run.add(step);
        step();
    }

    boolean takesSteps() {
        return !isGuessDue() && !isFull();
    }

    boolean isFull() {
        return position >= Scenario.MAX_STEPS;
    }

    /** Goes back to before the latest step, and stops playing. */
    void back() {
        playing = false;
        moveTo(Math.max(0, position - 1));
    }

    private void moveTo(int next) {
        position = next;
        player.show(start, transitions());
        lastGuess = Optional.empty();
        sinceStepNanos = 0;
    }

    private List<List<Transition>> transitions() {
        return reports().stream().map(StepReport::transitions).toList();
    }

    /** Runs the next step, unless the scenario is over or the user must first guess which rule applies. */
    void step() {
        if (!isOver() && !isGuessDue()) {
            advance();
        }
    }

    /**
     * Records the user's guess at the row of the specification that applies to the next request, and runs the step.
     * Does nothing if no guess is expected.
     */
    void guess(MatrixRow row) {
        if (!isGuessDue()) {
            return;
        }
        advance();
        ownRow().ifPresent(fired -> {
            Guess guess = new Guess(row, fired);
            guesses++;
            rightGuesses += guess.isRight() ? 1 : 0;
            lastGuess = Optional.of(guess);
        });
    }

    private void advance() {

        if (position == reports.size()) {
            reports.add(run.next());
        }
        moveTo(position + 1);
        player.play(start, transitions());
        if (isOver()) {
            playing = false;
        }
    }

    /**
     * Returns the row of the specification that applied to the latest step's own request, as opposed to other requests
     * that the step affected.
     */
    private Optional<MatrixRow> ownRow() {
        StepReport latest = reports.getLast();
        return latest.effects().stream()
                .filter(effect -> effect.asked() != null && effect.asked().equals(latest.asked()))
                .flatMap(effect -> Stream.ofNullable(effect.row()))
                .findFirst();
    }

    /** Starts or stops automatic playback. */
    void play(boolean wanted) {
        playing = wanted && !isOver();
        sinceStepNanos = STEP_EVERY_NANOS;
    }

    /** Sets the playback speed as a multiple of the default speed. */
    void speed(double factor) {
        speed = factor;
    }

    /** Advances playback by the given real time, and returns whether a step began or came to rest. */
    boolean elapse(long nanos) {
        if (player.isMoving()) {
            player.elapse((long) (nanos * speed));
            // The time to read the answer starts when the answer appears.
            sinceStepNanos = 0;
            return !player.isMoving();
        }
        sinceStepNanos += (long) (nanos * speed);
        if (!playing || isGuessDue() || sinceStepNanos < STEP_EVERY_NANOS) {
            return false;
        }
        advance();
        return true;
    }

    boolean isPlaying() {
        return playing;
    }

    boolean isPredicting() {
        return predicting;
    }

    boolean isOver() {
        return position == reports.size() && run.isOver();
    }

    /** Returns whether the next step is a request for which the user must first guess the rule that applies. */
    boolean isGuessDue() {
        return predicting
                && position == reports.size()
                && !isOver()
                && run.upcoming() instanceof Step.LockRequest request
                && request.route().request() == SceneEvent.Fate.DELIVERED;
    }

    Scenario scenario() {
        return scenario;
    }

    /** Returns the results of the steps up to the current position. */
    List<StepReport> reports() {
        return List.copyOf(reports.subList(0, position));
    }

    /** Returns the next step, or empty at the end. */
    Optional<Step> upcoming() {
        return isOver()
                ? Optional.empty()
                : Optional.of(position < reports.size() ? reports.get(position).step() : run.upcoming());
    }

    Playhead playhead() {
        return player.playhead();
    }

    /** Returns whether the stage is still playing the latest step, so that no text may give its result away. */
    boolean isMoving() {
        return player.isMoving();
    }

    /** Skips the rest of the latest step's animation. */
    void finishMoving() {
        player.finish();
    }

    int guesses() {
        return guesses;
    }

    int rightGuesses() {
        return rightGuesses;
    }

    /** Returns the user's guess at the rule that applied to the latest step, if there was one. */
    Optional<Guess> lastGuess() {
        return lastGuess;
    }

    /** Returns the rows of the specification that applied in the latest step. */
    List<MatrixRow> fired() {
        return latest().stream()
                .flatMap(report -> report.effects().stream())
                .flatMap(effect -> Stream.ofNullable(effect.row()))
                .distinct()
                .toList();
    }

    Optional<StepReport> latest() {
        return position == 0 ? Optional.empty() : Optional.of(reports.get(position - 1));
    }

    /** Returns an explanation for each row of the specification that applied in the latest step. */
    List<Exchange> exchanges() {
        return latest().stream()
                .flatMap(report -> report.effects().stream().flatMap(effect -> explain(report, effect)))
                .toList();
    }

    /** Returns the explanation of the last time that this row of the specification applied. */
    Optional<Exchange> lastOf(MatrixRow row) {
        return reports().reversed().stream()
                .flatMap(report -> report.effects().reversed().stream()
                        .filter(effect -> effect.row() == row)
                        .flatMap(effect -> explain(report, effect)))
                .findFirst();
    }

    private Stream<Exchange> explain(StepReport report, StepEffect effect) {
        MatrixRow row = effect.row();
        if (row == null) {
            return Stream.empty();
        }
        SentRequest asked = effect.asked();
        return Stream.of(new Exchange(
                row,
                effect.actor() + ", " + formatter.keys(effect.keys()),
                asked == null ? formatter.noRequest() : formatter.request(asked),
                formatter.state(report.before()),
                formatter.state(report.after()),
                formatter.reply(effect),
                WireBytes.frames(Optional.ofNullable(asked), Optional.of(effect)),
                true));
    }
}
