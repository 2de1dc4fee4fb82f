package io.ticketing.app.cli.locks;

import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.arguments.EscapedOption;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyProblem;
import io.ticketing.protocol.KeyText;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The KEY parameter of a command, as a picocli mixin. */
final class KeyArgument extends CommandPart {
    @Parameters(index = "0", paramLabel = "KEY", description = "The name of the lock: 1 to 128 bytes, without spaces.")
    private String typed = "";

    @Mixin
    private EscapedOption escaped = new EscapedOption();

    /** Returns the key. An invalid key is a usage error. */
    Key read() {
        String text = escaped.read(typed);
        Key.problemOf(text).map(KeyProblem::sentence).ifPresent(sentence -> {
            throw usageError(sentence);
        });
        if (hasCodePoint()) {
            suggestEscaped();
        }
        return Key.of(text);
    }

    /** Unescapes another argument, such as a prefix, in the same way as the key. */
    String readLikeKey(String text) {
        return escaped.read(text);
    }

    /**
     * Returns {@code code} unchanged. If the key was not held and seems to contain escape sequences copied from a
     * printed table, it first suggests {@code --escaped}.
     */
    ExitCode withEscapeHint(ExitCode code) {
        if (code == ExitCode.NOT_CURRENT && !hasCodePoint()) {
            suggestEscaped();
        }
        return code;
    }

    /**
     * Returns whether the key contains a code point escape. Users rarely mean that literally, so they are warned before
     * anything fails.
     */
    private boolean hasCodePoint() {
        return typed.contains("\\u{");
    }

    private void suggestEscaped() {
        if (!escaped.isGiven() && !KeyText.ofField(typed).equals(typed)) {
            warn("the backslashes in the key are taken literally. If you copied the key from a table, add --escaped.");
        }
    }
}
