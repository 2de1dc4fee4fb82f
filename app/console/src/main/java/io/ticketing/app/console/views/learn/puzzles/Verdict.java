package io.ticketing.app.console.views.learn.puzzles;

import io.ticketing.app.learn.puzzles.Game;
import io.ticketing.app.learn.puzzles.Move;
import io.ticketing.app.learn.puzzles.SearchResult;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.problem.Problem;
import java.util.List;

/** What the puzzle tells the learner now: the goal, how the attempt has ended, or what the search has found. */
record Verdict(Kind kind, String headline, String detail) {
    enum Kind {
        OPEN,
        WON,
        FAILED,
        UNWINNABLE,
        SEARCH_FAILED
    }

    static Verdict of(PuzzleViewModel model) {
        Game game = model.game();
        if (game.outcome() == Game.Outcome.WON) {
            return ofOutcome(game);
        }
        if (model.isSearching()) {
            return new Verdict(Kind.OPEN, ofOutcome(game).headline(), texts().text("searching"));
        }
        return model.answer()
                .map(answer -> ofAnswer(answer, game))
                .or(() -> model.searchFailure().map(Verdict::ofSearchFailure))
                .orElseGet(() -> ofOutcome(game));
    }

    private static Verdict ofSearchFailure(Problem failure) {
        return new Verdict(Kind.SEARCH_FAILED, texts().text("search.failed"), Texts.localized(failure));
    }

    private static Verdict ofOutcome(Game game) {
        return switch (game.outcome()) {
            case OPEN ->
                new Verdict(Kind.OPEN, texts().text("goal." + game.puzzle().goal()), "");
            // If the author thought that nobody could win, the summary explains something that is not true.
            case WON ->
                new Verdict(
                        Kind.WON,
                        new PuzzleFormatter().victory(game),
                        game.puzzle().isWinnable() ? summary(game) : "");
            case SURVIVED ->
                new Verdict(
                        Kind.FAILED, texts().text("survived." + game.puzzle().goal()), texts().text("again"));
            case OUT_OF_MOVES ->
                new Verdict(Kind.FAILED, texts().text("exhausted", Game.MAX_MOVES), texts().text("again"));
        };
    }

    private static Verdict ofAnswer(SearchResult answer, Game game) {
        int played = game.moves().size();
        return switch (answer) {
            case SearchResult.Winnable(List<Move> moves) ->
                new Verdict(
                        Kind.OPEN,
                        texts().text("solution.move", played + 1, moves.size()),
                        new PuzzleFormatter().move(moves.get(played)));
            case SearchResult.Unwinnable(int states, int _) ->
                new Verdict(
                        Kind.UNWINNABLE,
                        texts().text("unwinnable", Formats.count(states)),
                        game.puzzle().isWinnable() ? "" : summary(game));
            case SearchResult.Undecided(int _, int depth) ->
                new Verdict(Kind.OPEN, texts().text("undecided"), texts().text("undecided.depth", depth));
        };
    }

    private static String summary(Game game) {
        return PuzzleFormatter.translate(game.puzzle().summary());
    }

    private static Texts texts() {
        return Texts.forPackageOf(Verdict.class);
    }
}
