package io.ticketing.app.ui.matrix;

import io.ticketing.app.scenario.KeyPicture;
import io.ticketing.app.scenario.Scenario;
import io.ticketing.app.scenario.ScenarioRun;
import io.ticketing.app.scenario.SentRequest;
import io.ticketing.app.scenario.Step;
import io.ticketing.app.scenario.StepEffect;
import io.ticketing.app.scenario.StepReport;
import io.ticketing.app.scenario.WireBytes;
import io.ticketing.app.state.RequestEntry.Frame;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A scenario that is played step by step on a lock table of its own, where time stands still between the steps. While it
 * predicts, each request waits for a guess at its row. On the JavaFX thread.
 */
public final class ScenarioViewModel {
    private static final long STEP_EVERY_NANOS = 1_600_000_000L;
    private static final int MOST_REPORTS = Scenario.MOST_STEPS;

    private final MatrixWords words = new MatrixWords();
    private final List<StepReport> reports = new ArrayList<>();
    private Scenario scenario;
    private ScenarioRun run;
    private boolean predicting;
    private boolean playing;
    private long nextStepNanos;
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
    public ScenarioViewModel(Scenario first) {
        scenario = first;
        run = new ScenarioRun(first);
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
        playing = false;
        guesses = 0;
        rightGuesses = 0;
        lastGuess = Optional.empty();
    }

    /** Whether requests wait for a guess; begins again, since the rows may have been seen. */
    void predict(boolean wanted) {
        predicting = wanted;
        restart();
    }

    /** Has one more step, and does it unless a guess is due first. Nothing while another one is waited for. */
    void add(Step step) {
        if (!isGuessDue()) {
            run.add(step);
            step();
        }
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
        lastGuess = Optional.empty();
        reports.add(run.next());
        if (reports.size() > MOST_REPORTS) {
            reports.removeFirst();
        }
        if (isOver()) {
            playing = false;
        }
    }

    /** The row that the latest step's own request fired. */
    private Optional<MatrixRow> ownRow() {
        StepReport latest = reports.getLast();
        return latest.effects().stream()
                .filter(effect -> effect.asked() != null && effect.asked() == latest.asked())
                .flatMap(effect -> Stream.ofNullable(effect.row()))
                .findFirst();
    }

    /** Plays on by itself, or stops. */
    void play(boolean wanted) {
        playing = wanted && !isOver();
        nextStepNanos = 0;
    }

    /** Does a step when it is time to; whether anything changed. */
    boolean tick(long nowNanos) {
        if (!playing || isGuessDue() || nowNanos < nextStepNanos) {
            return false;
        }
        nextStepNanos = nowNanos + STEP_EVERY_NANOS;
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
        return run.isOver();
    }

    /** Whether the next step is a request whose row is to be guessed first. */
    boolean isGuessDue() {
        return predicting
                && !isOver()
                && (run.upcoming() instanceof Step.Acquire || run.upcoming() instanceof Step.Release);
    }

    Scenario scenario() {
        return scenario;
    }

    /** What was done so far. */
    List<StepReport> reports() {
        return List.copyOf(reports);
    }

    /** What comes next, or empty at the end. */
    Optional<Step> upcoming() {
        return isOver() ? Optional.empty() : Optional.of(run.upcoming());
    }

    /** The registered keys as they stand. */
    List<KeyPicture> pictures() {
        return run.pictures();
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

    private Optional<StepReport> latest() {
        return reports.isEmpty() ? Optional.empty() : Optional.of(reports.getLast());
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
                frames(effect, asked),
                true));
    }

    private static List<Frame> frames(StepEffect effect, @Nullable SentRequest asked) {
        List<Frame> frames = new ArrayList<>();
        long requestId = asked == null ? 0 : asked.requestId();
        for (WireVersion wire : List.of(WireVersion.V0_3, WireVersion.V0_4)) {
            Optional.ofNullable(asked)
                    .flatMap(request -> WireBytes.request(wire, request))
                    .ifPresent(frames::add);
            WireBytes.reply(wire, effect, requestId).ifPresent(frames::add);
        }
        return List.copyOf(frames);
    }
}
