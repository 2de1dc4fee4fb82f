package io.ticketing.file;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses paths that no shell has expanded: those in files, variables, text fields, and after the {@code =} of a flag. A
 * leading {@code ~} means the home directory. An invalid path causes an {@link InvalidPathException} with a message for
 * the user. This class is thread-safe.
 */
public final class PathText {
    private static final Pattern HOME = Pattern.compile("~(?:$|([\\w.-]*)[/\\" + File.separator + "]+)");

    private PathText() {}

    /** Parses a path without accessing the disk. A relative path stays relative. */
    public static Path read(String text) {
        return read(text, UserFolders.ofThisProcess());
    }

    static Path read(String text, UserFolders folders) {
        Matcher home = HOME.matcher(text);
        if (!home.lookingAt()) {
            return Path.of(text);
        }
        if (home.group(1) != null && !home.group(1).isEmpty()) {
            throw new InvalidPathException(text, "~NAME is not supported here; use ~/ or the full path");
        }
        return folders.home()
                .orElseThrow(() -> new InvalidPathException(
                        text, "this user has no home folder, so ~ cannot be expanded; use the full path"))
                .resolve(text.substring(home.end()));
    }

    /**
     * Parses a path like {@link #read}, after removing surrounding whitespace and the quotes that "Copy as path" adds
     * on Windows.
     */
    public static Path readPasted(String text) {
        return read(text.strip().replaceFirst("^\"(.*)\"$", "$1"));
    }

    /**
     * Parses a path like {@link #read}, but prefers an existing directory whose name literally starts with {@code ~}.
     * Version 0.1.0 did not expand {@code ~}, and a node must find the data that it stored there.
     *
     * @param base the directory that a relative path is resolved against
     */
    public static Path readDataDirectory(String text, Path base) {
        Path literal = base.resolve(text);
        return text.startsWith("~") && Files.isDirectory(literal) ? literal.toAbsolutePath() : base.resolve(read(text));
    }
}
