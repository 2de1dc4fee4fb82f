package io.ticketing.app.learn.puzzles;

import io.ticketing.app.learn.lessons.read.BundledFolder;
import io.ticketing.app.operations.platform.yaml.YamlProblem;
import java.util.List;
import java.util.Map;

/** Loads the puzzles that are bundled with the program. */
public final class PuzzleFiles {
    private static final BundledFolder FOLDER = new BundledFolder("puzzles");

    private PuzzleFiles() {}

    /** Returns the puzzles in teaching order. */
    public static List<Puzzle> all() {
        return names().stream().map(PuzzleFiles::read).toList();
    }

    public static List<String> names() {
        return FOLDER.names();
    }

    public static Puzzle read(String name) {
        return switch (PuzzleReader.read(FOLDER.sourceOf(name), FOLDER.yaml(name))) {
            case PuzzleReader.Valid(Puzzle puzzle) -> puzzle;
            case PuzzleReader.Unreadable(List<YamlProblem> problems) ->
                throw new IllegalStateException("A bundled puzzle has errors: " + problems);
        };
    }

    /** Returns a bundled puzzle with the names of the current language, and a user's puzzle as it is. */
    public static Puzzle inCurrentLanguage(Puzzle puzzle) {
        return FOLDER.nameOf(puzzle.source()).map(PuzzleFiles::read).orElse(puzzle);
    }

    /** Returns the German translations of the puzzles' texts, keyed by the English text. */
    public static Map<String, String> german() {
        return FOLDER.german();
    }
}
