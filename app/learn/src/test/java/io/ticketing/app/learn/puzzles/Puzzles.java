package io.ticketing.app.learn.puzzles;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.learn.lessons.read.BundledFolder;
import java.util.stream.Stream;

/** Makes puzzles and moves for tests. */
final class Puzzles {
    private Puzzles() {}

    static Puzzle parse(String text) {
        PuzzleReader.Result result = PuzzleReader.read("p.yaml", text);
        assertThat(result).isInstanceOf(PuzzleReader.Valid.class);
        return ((PuzzleReader.Valid) result).puzzle();
    }

    /** Returns a bundled puzzle after a replacement in its file. */
    static Puzzle changed(String name, String regex, String replacement) {
        String text = new BundledFolder("puzzles").yaml(name);
        assertThat(text).containsPattern(regex);
        return parse(text.replaceAll(regex, replacement));
    }

    /** Plays moves such as "ada ada:PAUSE time", in which a bare name is a step. */
    static Game play(Puzzle puzzle, String moves) {
        return Game.replay(
                puzzle, Stream.of(moves.split(" ", -1)).map(Puzzles::move).toList());
    }

    static Move move(String text) {
        String[] parts = text.split(":", 2);
        return text.equals("time")
                ? new Move.PassTime()
                : new Move.OnProgram(parts[0], parts.length == 1 ? Move.Action.STEP : Move.Action.valueOf(parts[1]));
    }
}
