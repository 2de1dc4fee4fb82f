package io.ticketing.app.console.views.learn.puzzles;

import io.ticketing.app.learn.puzzles.Game;
import io.ticketing.app.learn.puzzles.Move;
import io.ticketing.app.learn.puzzles.Puzzle;
import io.ticketing.app.learn.puzzles.PuzzleFiles;
import io.ticketing.app.learn.puzzles.PuzzleReader;
import io.ticketing.app.learn.puzzles.PuzzleSearch;
import io.ticketing.app.learn.puzzles.SearchResult;
import io.ticketing.app.operations.platform.yaml.YamlProblem;
import io.ticketing.problem.Problem;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the puzzles to choose from and the learner's attempt at one of them. Use it only on the JavaFX thread. */
final class PuzzleViewModel {
    private static final Logger LOG = LoggerFactory.getLogger(PuzzleViewModel.class);

    private final List<Puzzle> puzzles;
    private final Set<Puzzle> solved = new HashSet<>();
    private final Deque<Move> upcoming = new ArrayDeque<>();
    private final BiFunction<Puzzle, BooleanSupplier, SearchResult> solver;
    private final Executor worker;
    private final Executor fx;
    private final Runnable onChange;
    private Game game;
    private List<YamlProblem> problems = List.of();
    private @Nullable CompletableFuture<SearchResult> search;
    private boolean showsHint;
    private boolean showsAnswer;

    /**
     * Starts with the first puzzle.
     *
     * @param worker reads files and searches for solutions, which can take seconds
     * @param fx runs tasks on the JavaFX thread
     */
    PuzzleViewModel(List<Puzzle> puzzles, Executor worker, Executor fx, Runnable onChange) {
        this(puzzles, PuzzleSearch::run, worker, fx, onChange);
    }

    PuzzleViewModel(
            List<Puzzle> puzzles,
            BiFunction<Puzzle, BooleanSupplier, SearchResult> solver,
            Executor worker,
            Executor fx,
            Runnable onChange) {
        this.puzzles = new ArrayList<>(puzzles);
        this.solver = solver;
        this.worker = worker;
        this.fx = fx;
        this.onChange = onChange;
        this.game = new Game(puzzles.getFirst());
    }

    List<Puzzle> puzzles() {
        return List.copyOf(puzzles);
    }

    Game game() {
        return game;
    }

    /** Returns the puzzles that the learner has won without being led through the solution. */
    Set<Puzzle> solved() {
        return Set.copyOf(solved);
    }

    /** Returns the errors in the file that was last opened. */
    List<YamlProblem> problems() {
        return problems;
    }

    Optional<Puzzle> nextPuzzle() {
        return puzzles.stream().skip(puzzles.indexOf(game.puzzle()) + 1L).findFirst();
    }

    void choose(Puzzle puzzle) {
        if (search != null) {
            search.cancel(false);
            search = null;
        }
        showsHint = false;
        start(puzzle);
    }

    /** Continues the same attempt, with the keys and resources named in the current language. */
    void translate() {
        List<Puzzle> won = solved.stream().map(PuzzleFiles::inCurrentLanguage).toList();
        solved.clear();
        solved.addAll(won);
        puzzles.replaceAll(PuzzleFiles::inCurrentLanguage);
        game = Game.replay(PuzzleFiles.inCurrentLanguage(game.puzzle()), game.moves());
        onChange.run();
    }

    void restart() {
        start(game.puzzle());
    }

    private void start(Puzzle puzzle) {
        game = new Game(puzzle);
        upcoming.clear();
        problems = List.of();
        showsAnswer = false;
        onChange.run();
    }

    /** Reads a file and chooses its puzzle, which replaces an earlier version from the same file. */
    void open(Path file) {
        worker.execute(() -> {
            PuzzleReader.Result result = PuzzleReader.read(file);
            fx.execute(() -> take(result));
        });
    }

    private void take(PuzzleReader.Result result) {
        switch (result) {
            case PuzzleReader.Unreadable(List<YamlProblem> found) -> {
                problems = found;
                onChange.run();
            }
            case PuzzleReader.Valid(Puzzle puzzle) -> {
                puzzles.removeIf(known -> known.source().equals(puzzle.source()));
                puzzles.add(puzzle);
                choose(puzzle);
            }
        }
    }

    /** Makes a legal move. Any move but the upcoming one leaves the solution, or discards the undone moves. */
    void play(Move move) {
        if (!move.equals(upcoming.poll())) {
            upcoming.clear();
            showsAnswer = false;
        }
        game.play(move);
        if (game.outcome() == Game.Outcome.WON && !showsAnswer) {
            solved.add(game.puzzle());
        }
        if (hasFailedAtUnwinnable()) {
            startSearch();
        }
        onChange.run();
    }

    void undo() {
        List<Move> moves = game.moves();
        upcoming.push(moves.getLast());
        game = Game.replay(game.puzzle(), moves.subList(0, moves.size() - 1));
        onChange.run();
    }

    /** Returns the move that was last undone, or the next move of the solution. */
    Optional<Move> upcomingMove() {
        return Optional.ofNullable(upcoming.peek());
    }

    boolean showsHint() {
        return showsHint;
    }

    void toggleHint() {
        showsHint = !showsHint;
        onChange.run();
    }

    /** Searches for a solution. If there is one, the game starts again with the solution as its upcoming moves. */
    void showSolution() {
        showsAnswer = true;
        startSearch();
        presentAnswer();
    }

    private void startSearch() {
        if (search != null && !search.isCompletedExceptionally()) {
            return;
        }
        CompletableFuture<SearchResult> started = new CompletableFuture<>();
        search = started;
        Puzzle puzzle = game.puzzle();
        worker.execute(() -> runSearch(puzzle, started));
    }

    private void runSearch(Puzzle puzzle, CompletableFuture<SearchResult> started) {
        try {
            SearchResult result = solver.apply(puzzle, started::isCancelled);
            fx.execute(() -> {
                if (started.complete(result)) {
                    presentAnswer();
                }
            });
        } catch (RuntimeException | Error failure) {
            LOG.warn("The search for a solution of {} failed.", puzzle.source(), failure);
            fx.execute(() -> {
                if (started.completeExceptionally(failure)) {
                    onChange.run();
                }
            });
        }
    }

    private void presentAnswer() {
        if (answer().orElse(null) instanceof SearchResult.Winnable(List<Move> moves)) {
            game = new Game(game.puzzle());
            upcoming.clear();
            upcoming.addAll(moves);
        }
        onChange.run();
    }

    boolean isSearching() {
        return needsAnswer() && search != null && !search.isDone();
    }

    /** Returns the error that has ended the search that the learner was waiting for. */
    Optional<Problem> searchFailure() {
        return Optional.ofNullable(search)
                .filter(ended -> needsAnswer() && ended.state() == Future.State.FAILED)
                .map(failed -> Problem.from(failed.exceptionNow()));
    }

    private boolean needsAnswer() {
        return showsAnswer || hasFailedAtUnwinnable();
    }

    /** Returns the search's result if the learner has asked for it, or has failed at a puzzle that nobody can win. */
    Optional<SearchResult> answer() {
        return Optional.ofNullable(search)
                .filter(ended -> ended.state() == Future.State.SUCCESS)
                .map(CompletableFuture::resultNow)
                .filter(result ->
                        showsAnswer || (hasFailedAtUnwinnable() && result instanceof SearchResult.Unwinnable));
    }

    private boolean hasFailedAtUnwinnable() {
        return game.outcome() == Game.Outcome.SURVIVED && !game.puzzle().isWinnable();
    }
}
