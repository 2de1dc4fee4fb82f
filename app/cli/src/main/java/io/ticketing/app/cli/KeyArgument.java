package io.ticketing.app.cli;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyProblem;
import io.ticketing.protocol.KeyText;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The key that a command is about, to be mixed in. */
final class KeyArgument extends CommandPart {
    @Parameters(index = "0", paramLabel = "KEY", description = "1..128 bytes, no space.")
    private String typed = "";

    @Mixin
    private EscapedOption escaped = new EscapedOption();

    /** The key; what is none is a wrong argument. */
    Key read() {
        String text = escaped.read(typed);
        Key.problemOf(text).map(KeyProblem::sentence).ifPresent(sentence -> {
            throw wrong(sentence);
        });
        if (hasCodePoint()) {
            suggestEscaped();
        }
        return Key.of(text);
    }

    /** Another text of the same command line, such as a prefix, read in the same way as the key. */
    String readLikeKey(String text) {
        return escaped.read(text);
    }

    /** Hands the code on; where the key was not held, says first if it may have been copied from a table. */
    ExitCode explained(ExitCode code) {
        if (code == ExitCode.NOT_CURRENT && !hasCodePoint()) {
            suggestEscaped();
        }
        return code;
    }

    /** Hardly anybody means this letter for letter, so it is worth a word before anything fails. */
    private boolean hasCodePoint() {
        return typed.contains("\\u{");
    }

    private void suggestEscaped() {
        if (!escaped.isGiven() && !KeyText.ofField(typed).equals(typed)) {
            warn("the key's backslashes are taken as typed; for a key that is printed so, add --escaped.");
        }
    }
}
