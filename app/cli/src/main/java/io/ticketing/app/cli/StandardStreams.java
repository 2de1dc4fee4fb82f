package io.ticketing.app.cli;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;

/** What standard input, output and error can carry. Any thread. */
public final class StandardStreams {
    private StandardStreams() {}

    /** Of what people read on standard output. */
    public static Charset outputCharset() {
        return charset("stdout.encoding");
    }

    /** Of standard error. */
    public static Charset errorCharset() {
        return charset("stderr.encoding");
    }

    static Charset inputCharset() {
        return charset("stdin.encoding");
    }

    /** ASCII is what a missing locale looks like; the terminal behind it speaks UTF-8. */
    private static Charset charset(String property) {
        Charset charset = Charset.forName(System.getProperty(property, "UTF-8"), StandardCharsets.UTF_8);
        return charset.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : charset;
    }

    /** Whether both input and output are a terminal. */
    public static boolean isTerminal() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }

    /** Whether colours are welcome; an empty NO_COLOR says nothing. */
    static boolean allowsColour() {
        return System.getenv().getOrDefault("NO_COLOR", "").isEmpty();
    }

    /** The answer to a question; empty when the input has ended. */
    static String readLine() {
        try {
            // Not closed: standard input is not ours.
            return Objects.requireNonNullElse(
                    new BufferedReader(new InputStreamReader(System.in, inputCharset())).readLine(), "");
        } catch (IOException gone) {
            return "";
        }
    }
}
