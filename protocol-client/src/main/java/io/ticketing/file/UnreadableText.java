package io.ticketing.file;

import io.ticketing.problem.Problem;
import java.io.IOException;
import java.util.function.Function;

/**
 * Thrown when {@link TextFile} cannot read or decode a file. The message never quotes the content, which may be a
 * secret.
 */
public final class UnreadableText extends IOException implements Problem.Carrier {
    private static final Problem UNNAMED = Problem.of("text.file");

    private final transient Function<Object, Problem> ofName;

    UnreadableText(Function<Object, Problem> ofName) {
        super(ofName.apply(UNNAMED).toString());
        this.ofName = ofName;
    }

    @Override
    public Problem problem() {
        return ofName.apply(UNNAMED);
    }

    /** Returns the error, with this name in place of "The file" in its message. */
    public Problem problem(Object name) {
        return ofName.apply(name);
    }

    /** Returns the error's English message, with this name in place of "The file". */
    public String sentence(String name) {
        return problem(name).toString();
    }
}
