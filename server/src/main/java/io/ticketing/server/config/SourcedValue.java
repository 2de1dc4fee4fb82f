package io.ticketing.server.config;

/**
 * A configuration value together with its source.
 *
 * @param source a file position, a variable's name or a flag, as in {@link ConfigProblem}
 */
record SourcedValue<T>(T value, String source, Origin origin) {
    /** The kinds of source, from highest to lowest precedence. */
    enum Origin {
        FLAG,
        ENVIRONMENT,
        FILE,
        DEFAULT
    }

    <U> SourcedValue<U> with(U other) {
        return new SourcedValue<>(other, source, origin);
    }
}
