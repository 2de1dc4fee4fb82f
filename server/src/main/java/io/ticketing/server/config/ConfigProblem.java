package io.ticketing.server.config;

/**
 * An error or a warning about the configuration.
 *
 * @param source where the value comes from: a position such as "server.yaml:3", a variable's name, or a flag
 * @param sentence what is wrong and what to do about it
 */
public record ConfigProblem(String source, String sentence) {
    /** Returns "source: sentence", for printing. */
    @Override
    public String toString() {
        return source + ": " + sentence;
    }
}
