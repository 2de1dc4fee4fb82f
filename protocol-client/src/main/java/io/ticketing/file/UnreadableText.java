package io.ticketing.file;

import java.io.IOException;

/** Why {@link TextFile} has no text. It never quotes the content, which may be a secret. */
public final class UnreadableText extends IOException {
    private final String predicate;

    UnreadableText(String predicate) {
        super("The file " + predicate);
        this.predicate = predicate;
    }

    /** The message, with its next move, about a file of this name instead of "The file". */
    public String sentence(String name) {
        return name + " " + predicate;
    }
}
