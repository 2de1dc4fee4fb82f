package io.ticketing.app.operations.platform.words;

import java.util.regex.Pattern;

/** Writes the words of a command that the user can paste into a shell. */
public final class ShellWords {
    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    private ShellWords() {}

    /** Returns the word, in single quotes if a POSIX shell would otherwise change it. */
    public static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
