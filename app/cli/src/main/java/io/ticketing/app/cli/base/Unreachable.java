package io.ticketing.app.cli.base;

/** Thrown if the way to the server cannot be opened or found. The command then prints the message and exits. */
public final class Unreachable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Unreachable(String sentence) {
        super(sentence);
    }
}
