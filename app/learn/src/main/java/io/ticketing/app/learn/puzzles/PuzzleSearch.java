package io.ticketing.app.learn.puzzles;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Tries every legal move in every state of a puzzle, breadth first, until one wins or no new state is left. */
public final class PuzzleSearch {
    private static final int MAX_STATES = 50_000;

    private final Puzzle puzzle;
    private final Set<Game.Position> seen = new HashSet<>();
    private final Queue<Branch> open = new ArrayDeque<>();

    private record Branch(List<Move> played, Move next) {}

    private PuzzleSearch(Puzzle puzzle) {
        this.puzzle = puzzle;
    }

    /** Searches, which can take seconds. The result is undecided if {@code isCancelled} becomes true meanwhile. */
    public static SearchResult run(Puzzle puzzle, BooleanSupplier isCancelled) {
        return run(puzzle, MAX_STATES, isCancelled);
    }

    static SearchResult run(Puzzle puzzle, int maxStates, BooleanSupplier isCancelled) {
        return new PuzzleSearch(puzzle).search(maxStates, isCancelled);
    }

    private SearchResult search(int maxStates, BooleanSupplier isCancelled) {
        visit(new Game(puzzle));
        int depth = 0;
        while (!open.isEmpty()) {
            Branch branch = open.remove();
            Game game = Game.replay(puzzle, branch.played());
            game.play(branch.next());
            Game.Outcome outcome = game.outcome();
            if (outcome == Game.Outcome.WON) {
                return new SearchResult.Winnable(game.moves());
            }
            if (outcome == Game.Outcome.OUT_OF_MOVES || seen.size() >= maxStates || isCancelled.getAsBoolean()) {
                return new SearchResult.Undecided(seen.size(), branch.played().size());
            }
            if (visit(game)) {
                depth = branch.played().size() + 1;
            }
        }
        return new SearchResult.Unwinnable(seen.size(), depth);
    }

    /** Queues the game's legal moves if its state is new, and returns whether it is. */
    private boolean visit(Game game) {
        boolean isNew = seen.add(game.position());
        if (isNew) {
            List<Move> played = game.moves();
            game.legalMoves().forEach(move -> open.add(new Branch(played, move)));
        }
        return isNew;
    }
}
