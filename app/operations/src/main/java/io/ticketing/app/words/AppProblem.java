package io.ticketing.app.words;

import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/** Makes the problems of the console and the commands, whose words stand in {@code problems.properties} beside it. Any thread. */
public final class AppProblem {
    static final String BUNDLE = "io.ticketing.app.words.problems";

    private AppProblem() {}

    /** That of this code, with a part for each of its places. */
    public static Problem of(String code, @Nullable Object... parts) {
        return new Problem(BUNDLE, code, parts);
    }

    /** Why a file could not be written, in a few words and without its path. */
    public static Problem ofWriting(IOException failed) {
        return switch (failed) {
            case AccessDeniedException _ -> AppProblem.of("disk.forbidden");
            case NoSuchFileException _ -> AppProblem.of("disk.nofolder");
            case FileSystemException system when system.getReason() != null -> Problem.verbatim(system.getReason());
            default -> Problem.from(failed);
        };
    }
}
