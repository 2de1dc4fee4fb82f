package io.ticketing.app.cli;

import io.ticketing.protocol.KeyText;
import picocli.CommandLine.Option;

/** Whether keys are typed as tables print them, to be mixed in. Not by default: a script's C:\temp has to stay the same lock. */
final class EscapedOption extends CommandPart {
    private static final String ESCAPES = "\\t is a tab, \\u{0} a character by its hex number, \\\\ a backslash.";

    @Option(names = "--escaped", description = "Read the key or prefix as tables print it: " + ESCAPES)
    private boolean escaped;

    boolean isGiven() {
        return escaped;
    }

    /** What the text means; a wrong escape is a wrong argument of this command. */
    String read(String typed) {
        return escaped
                ? KeyText.unescaped(typed)
                        .orElseThrow(() -> wrong("With --escaped each backslash begins an escape: " + ESCAPES))
                : typed;
    }
}
