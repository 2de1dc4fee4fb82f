package io.ticketing.app.log;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** How a line of the log looks. */
public enum LogFormat {
    /** For people: the time, the level and the sentence. */
    TEXT,
    /** For machines: one JSON object a line. */
    JSON;

    /** The environment variable that chooses it. */
    public static final String VARIABLE = "TICKETING_LOG_FORMAT";

    /** The format of this name, in any case. */
    public static Optional<LogFormat> of(String name) {
        String upper = name.strip().toUpperCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(format -> format.name().equals(upper))
                .findFirst();
    }
}
