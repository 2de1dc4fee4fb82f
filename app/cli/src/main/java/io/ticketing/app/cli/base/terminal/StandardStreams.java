package io.ticketing.app.cli.base.terminal;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;

/** Reports the encodings and capabilities of standard input, output and error. This class is thread-safe. */
public final class StandardStreams {
    private StandardStreams() {}

    /** Returns the encoding for text on standard output. */
    public static Charset outputCharset() {
        return charset("stdout.encoding");
    }

    /** Returns the encoding of standard error. */
    public static Charset errorCharset() {
        return charset("stderr.encoding");
    }

    public static Charset inputCharset() {
        return charset("stdin.encoding");
    }

    /** Treats ASCII as UTF-8. Java reports ASCII when no locale is set, and the terminal then usually uses UTF-8. */
    private static Charset charset(String property) {
        Charset charset = Charset.forName(System.getProperty(property, "UTF-8"), StandardCharsets.UTF_8);
        return charset.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : charset;
    }

    /** Returns whether both standard input and standard output are a terminal. */
    public static boolean isTerminal() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }

    /** Returns whether there is a terminal that can move its cursor, which a shell inside an editor may not. */
    public static boolean canRedraw() {
        return isTerminal() && !System.getenv().getOrDefault("TERM", "").startsWith("dumb");
    }

    /** Returns whether NO_COLOR is unset or empty. */
    public static boolean allowsColour() {
        return System.getenv().getOrDefault("NO_COLOR", "").isEmpty();
    }

    /** Reads a line from standard input. Returns an empty string at the end of the input. */
    public static String readLine() {
        try {
            // The reader is not closed, because that would close standard input.
            return Objects.requireNonNullElse(
                    new BufferedReader(new InputStreamReader(System.in, inputCharset())).readLine(), "");
        } catch (IOException gone) {
            return "";
        }
    }
}
