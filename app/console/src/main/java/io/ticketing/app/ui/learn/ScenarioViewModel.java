package io.ticketing.app.ui.learn;

import io.ticketing.app.scenario.Scenario;
import io.ticketing.app.scenario.ScenarioRun;
import io.ticketing.app.scenario.SentRequest;
import io.ticketing.app.scenario.Step;
import io.ticketing.app.scenario.StepEffect;
import io.ticketing.app.scenario.StepReport;
import io.ticketing.app.scenario.WireBytes;
import io.ticketing.app.teaching.StageState;
import io.ticketing.app.teaching.StoryStage;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A scenario that is played step by step on a lock table of its own, where time stands still between the steps. While it
 * predicts, each request waits for a guess at its row. On the JavaFX thread.
 */
final class ScenarioViewModel {
    private static final long STEP_EVERY_NANOS = 4_000_000_000L;
    private static final long PASSING_NANOS = 1_200_000_000L;

    private final MatrixWords words = new MatrixWords();
    private final List<StepReport> reports = new ArrayList<>();
    private Scenario scenario;
    private ScenarioRun run;
    /** How many of the reports are shown; fewer than all after going back. */
    private int position;

    private StageState stage;
    private Optional<StageState> passingFrom = Optional.empty();
    private double speed = 1;
    private boolean predicting;
    private boolean playing;
    private long sinceStepNanos;
    private int guesses;
    private int rightGuesses;
    private Optional<Guess> lastGuess = Optional.empty();

    /** What was guessed, and what fired. */
    record Guess(MatrixRow guessed, MatrixRow fired) {
        boolean isRight() {
            return guessed == fired;
        }
    }

    /** At the beginning of this one. */
    ScenarioViewModel(Scenario first) {
        scenario = first;
        run = new ScenarioRun(first);
        stage = StoryStage.after(first, List.of());
    }

    /** Begins this scenario; the score begins anew with it. */
    void choose(Scenario chosen) {
        scenario = chosen;
        restart();
    }

    /** Begins again. */
    void restart() {
        run = new ScenarioRun(scenario);
        reports.clear();
        moveTo(0);
        playing = false;
        guesses = 0;
        rightGuesses = 0;
    }

    /** Whether requests wait for a guess from here on. */
    void predict(boolean wanted) {
        predicting = wanted;
        if (scenario.isOpen() && !wanted && position == reports.size()) {
            step();
        }
    }

    /** Has this step in the place of all that lay ahead, and does it unless a guess is due first. Nothing while it takes none. */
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
        return position >= Scenario.MOST_STEPS;
    }

    /** Shows the moment before the latest step, and stops playing. */
    void back() {
        playing = false;
        moveTo(Math.max(0, position - 1));
    }

    private void moveTo(int next) {
        position = next;
        stage = StoryStage.after(scenario, reports());
        passingFrom = Optional.empty();
        lastGuess = Optional.empty();
        sinceStepNanos = 0;
    }

    /** Does the next step, unless the run is over or a guess is due. */
    void step() {
        if (!isOver() && !isGuessDue()) {
            advance();
        }
    }

    /** Guesses which row the next request fires, and does the step. Nothing while no guess is due. */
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
        StageState before = stage;
        if (position == reports.size()) {
            reports.add(run.next());
        }
        moveTo(position + 1);
        passingFrom = Optional.of(before).filter(from -> from.clockNanos() < stage.clockNanos());
        if (isOver()) {
            playing = false;
        }
    }

    /** The row that the latest step's own request fired. */
    private Optional<MatrixRow> ownRow() {
        StepReport latest = reports.getLast();
        return latest.effects().stream()
                .filter(effect -> effect.asked() != null && effect.asked().equals(latest.asked()))
                .flatMap(effect -> Stream.ofNullable(effect.row()))
                .findFirst();
    }

    /** Plays on by itself, or stops. */
    void play(boolean wanted) {
        playing = wanted && !isOver();
        sinceStepNanos = STEP_EVERY_NANOS;
    }

    /** Plays so many times as fast as usual. */
    void speed(double factor) {
        speed = factor;
    }

    /** Lets so much of the viewer's time go by; whether that brought a step. */
    boolean elapse(long nanos) {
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

    /** Whether the next step is a request whose row is to be guessed first. */
    boolean isGuessDue() {
        return predicting
                && position == reports.size()
                && !isOver()
                && (run.upcoming() instanceof Step.Acquire || run.upcoming() instanceof Step.Release);
    }

    Scenario scenario() {
        return scenario;
    }

    /** What was done so far. */
    List<StepReport> reports() {
        return List.copyOf(reports.subList(0, position));
    }

    /** What comes next, or empty at the end. */
    Optional<Step> upcoming() {
        return isOver()
                ? Optional.empty()
                : Optional.of(position < reports.size() ? reports.get(position).step() : run.upcoming());
    }

    /** After the latest step. */
    StageState stage() {
        return stage;
    }

    /** The same, but where that step took time, the lease is seen to run down first. */
    StageState movingStage() {
        return passingFrom
                .filter(_ -> sinceStepNanos < PASSING_NANOS)
                .map(from -> {
                    long passed = stage.clockNanos() - from.clockNanos();
                    long lease = from.key().leaseLeftNanos();
                    // Beyond its end the key may be somebody else's.
                    double shown = lease > 0 ? Math.min(passed, lease) : passed;
                    return from.later((long) (shown * sinceStepNanos / PASSING_NANOS));
                })
                .orElse(stage);
    }

    /** How many guesses there were. */
    int guesses() {
        return guesses;
    }

    /** How many of them were right. */
    int rightGuesses() {
        return rightGuesses;
    }

    /** The guess at the latest step, if there was one. */
    Optional<Guess> lastGuess() {
        return lastGuess;
    }

    /** The rows that the latest step fired. */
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

    /** What the latest step brought about, explained. */
    List<Exchange> exchanges() {
        return latest().stream()
                .flatMap(report -> report.effects().stream().flatMap(effect -> explain(report, effect)))
                .toList();
    }

    private Stream<Exchange> explain(StepReport report, StepEffect effect) {
        MatrixRow row = effect.row();
        if (row == null) {
            return Stream.empty();
        }
        SentRequest asked = effect.asked();
        return Stream.of(new Exchange(
                row,
                effect.actor() + ", " + words.keys(effect.keys()),
                asked == null ? words.noRequest() : words.request(asked),
                words.state(report.before()),
                words.state(report.after()),
                words.reply(effect),
                WireBytes.frames(Optional.ofNullable(asked), Optional.of(effect)),
                true));
    }
}
