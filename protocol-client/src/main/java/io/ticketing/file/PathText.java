package io.ticketing.file;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads paths as people type them where no shell helps: in files, variables, fields, and behind the = of a flag. A {@code ~} at
 * the beginning is the home folder. What is no path is an {@link InvalidPathException} with a reason for people. On any thread.
 */
public final class PathText {
    private static final Pattern HOME = Pattern.compile("~(?:$|([\\w.-]*)[/\\" + File.separator + "]+)");

    private PathText() {}

    /** The path, relative if it was typed so. The disk is not asked. */
    public static Path read(String text) {
        return read(text, UserFolders.ofThisProcess());
    }

    static Path read(String text, UserFolders folders) {
        Matcher home = HOME.matcher(text);
        if (!home.lookingAt()) {
            return Path.of(text);
        }
        if (home.group(1) != null && !home.group(1).isEmpty()) {
            throw new InvalidPathException(text, "~NAME is not understood here, only ~/ or the whole path");
        }
        return folders.home()
                .orElseThrow(() -> new InvalidPathException(
                        text, "this user has no home folder for ~, so the whole path is needed"))
                .resolve(text.substring(home.end()));
    }

    /** As {@link #read}, without blanks around it and without the quotes that "Copy as path" of Windows adds. */
    public static Path readPasted(String text) {
        return read(text.strip().replaceFirst("^\"(.*)\"$", "$1"));
    }

    /**
     * As {@link #read}, but a directory that exists under the very name comes first: release 0.1.0 took ~ for a name, and a node
     * must find the data that it stored there.
     *
     * @param base where a relative path starts
     */
    public static Path readDataDirectory(String text, Path base) {
        Path literal = base.resolve(text);
        return text.startsWith("~") && Files.isDirectory(literal) ? literal.toAbsolutePath() : base.resolve(read(text));
    }
}
