package io.ticketing.server.config;

/**
 * A value, and where somebody wrote it.
 *
 * @param source as in {@link ConfigProblem}
 */
record SourcedValue<T>(T value, String source, Origin origin) {
    /** From the one that counts most. */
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
