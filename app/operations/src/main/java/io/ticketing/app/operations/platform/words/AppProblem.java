package io.ticketing.app.operations.platform.words;

import io.ticketing.problem.Problem;
import io.ticketing.problem.SentenceParser;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Locale;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * Creates the translatable error messages ({@link Problem} objects) of the console and the commands. Their texts are in
 * this package's {@code problems.properties}. This class is thread-safe.
 */
public final class AppProblem {
    static final String BUNDLE = "io.ticketing.app.operations.platform.words.problems";

    private AppProblem() {}

    /** Returns the translatable error message with this code. Pass one argument for each placeholder in its text. */
    public static Problem of(String code, @Nullable Object... parts) {
        return new Problem(BUNDLE, code, parts);
    }

    /**
     * Restores one of the app's messages that has passed through the library as an English sentence, as the reason of a
     * tunnel does. Any other problem is returned as it is.
     */
    public static Problem restored(Problem problem) {
        return problem.code().equals("verbatim") ? Lazy.PARSER.parse(problem.toString()) : problem;
    }

    /** Delays building the parser, which only a failing tunnel needs. */
    private static final class Lazy {
        static final SentenceParser PARSER =
                new SentenceParser(ResourceBundle.getBundle(BUNDLE, Locale.ROOT), AppProblem::of);
    }

    /** Returns a short reason why a file could not be written, without the file's path. */
    public static Problem ofWriting(IOException failed) {
        return switch (failed) {
            case AccessDeniedException _ -> AppProblem.of("disk.forbidden");
            case NoSuchFileException _ -> AppProblem.of("disk.nofolder");
            case FileSystemException system when system.getReason() != null -> Problem.verbatim(system.getReason());
            default -> Problem.from(failed);
        };
    }
}
