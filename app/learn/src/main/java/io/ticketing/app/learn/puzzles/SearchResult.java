package io.ticketing.app.learn.puzzles;

import java.util.List;

/** What a search over the schedules of a puzzle has shown. */
public sealed interface SearchResult {
    /** These moves win, and no shorter schedule does. */
    record Winnable(List<Move> moves) implements SearchResult {}

    /** No schedule of any length wins. All states are reached within {@code depth} moves. */
    record Unwinnable(int states, int depth) implements SearchResult {}

    /** The search has stopped early. No schedule of up to {@code depth} moves wins, but a longer one might. */
    record Undecided(int states, int depth) implements SearchResult {}
}
