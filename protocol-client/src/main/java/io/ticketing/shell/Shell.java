package io.ticketing.shell;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The shells into which a printed command may be pasted. Every command that contains a value is written here.
 *
 * <p>On Windows, no quotes protect every character. cmd.exe expands {@code %} and {@code !} within double quotes, and
 * PowerShell expands {@code $} and {@code `}. PowerShell also removes the quotes of a word before it starts a
 * {@code .cmd} launcher, so that cmd.exe then obeys an {@code &} in it. Java itself expands {@code *} and {@code ?}.
 * A word with such a character is therefore never printed for Windows.
 */
public enum Shell {
    /** sh, Bash, Zsh and fish. */
    POSIX("[\\w@%+:,./-][\\w@%+=:,./-]*"),
    /** cmd.exe and PowerShell. */
    WINDOWS("[\\w./\\\\][\\w+=:./\\\\-]*|-[\\w-]*"),
    /** All of the above, for a text that may be read on another machine. */
    ANY("[\\w./][\\w+=:./-]*|-[\\w-]*");

    /** Stands for a word that cannot be written safely. */
    public static final String OMITTED = "FILL-IN";

    /**
     * Matches what every shell leaves alone within double quotes. It lacks marks and modifier letters, some of which
     * Windows converts to quotes. A backslash at the end would escape the closing quote.
     */
    private static final Pattern QUOTABLE =
            Pattern.compile("[\\p{Lu}\\p{Ll}\\p{Lo}\\p{Nd} _@#~+=:;,./'()\\[\\]{}\\\\-]+(?<!\\\\)");

    /** Matches what cannot stand within single quotes. fish takes a backslash before a backslash or a quote as an escape. */
    private static final Pattern OUTSIDE_QUOTES = Pattern.compile("'|\\\\(?=[\\\\']|\\z)");

    private final Pattern plain;

    Shell(String plain) {
        this.plain = Pattern.compile(plain);
    }

    /** Returns the shells of this machine. */
    public static Shell local() {
        return System.getProperty("os.name").startsWith("Windows") ? WINDOWS : POSIX;
    }

    /** Returns a command line whose program receives exactly these words, or {@link #OMITTED} in place of one. */
    public String line(List<String> words) {
        return words.stream().map(word -> written(word).orElse(OMITTED)).collect(Collectors.joining(" "));
    }

    /** See {@link #line(List)}. */
    public String line(String... words) {
        return line(List.of(words));
    }

    /** Returns the command that sets a variable to a value of letters and digits, once for each shell with its own syntax. */
    public List<String> assignments(String variable, String value) {
        return this == POSIX
                ? List.of("export " + variable + "=" + value)
                : List.of("set " + variable + "=" + value, "$env:" + variable + "='" + value + "'");
    }

    /** Returns whether {@link #line} keeps this word. */
    public boolean canWrite(String word) {
        return written(word).isPresent();
    }

    private Optional<String> written(String word) {
        if (plain.matcher(word).matches()) {
            return Optional.of(word);
        }
        if (this == POSIX) {
            return Optional.of("'" + OUTSIDE_QUOTES.matcher(word).replaceAll("'\\\\$0'") + "'");
        }
        boolean isSafe = QUOTABLE.matcher(word).matches() && (this == WINDOWS || !word.contains("\\"));
        return isSafe ? Optional.of('"' + word + '"') : Optional.empty();
    }
}
