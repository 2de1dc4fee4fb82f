package io.ticketing.app.cli.base.arguments;

import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.protocol.KeyText;
import picocli.CommandLine.Option;

/**
 * The {@code --escaped} option, which parses keys in the escaped form that tables print. It is off by default, so that
 * a key such as C:\temp in an existing script still names the same lock.
 */
public final class EscapedOption extends CommandPart {
    private static final String ESCAPES =
            "\\t is a tab, \\u{0} is the character with that hex number, and \\\\ is a backslash.";

    @Option(
            names = "--escaped",
            description = "Read the key or prefix in the escaped form that tables print: " + ESCAPES)
    private boolean escaped;

    public boolean isGiven() {
        return escaped;
    }

    /** Returns the text, unescaped if the option is given. An invalid escape sequence is a usage error. */
    public String read(String typed) {
        return escaped
                ? KeyText.unescaped(typed)
                        .orElseThrow(() ->
                                usageError("With --escaped, each backslash must start an escape sequence: " + ESCAPES))
                : typed;
    }
}
