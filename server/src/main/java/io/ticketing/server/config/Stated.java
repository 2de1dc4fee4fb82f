package io.ticketing.server.config;

import io.ticketing.protocol.TypedText;

/**
 * A value as somebody wrote it, and where.
 *
 * @param source as in {@link ConfigProblem}
 */
record Stated(String value, String source) {
    ConfigProblem problem(String sentence) {
        return new ConfigProblem(source, sentence);
    }

    /** Whether it says no, in one of the words that YAML and shells have for it. */
    boolean isOff() {
        return TypedText.plain(value).matches("(?i)off|no|false|none");
    }

    /** Whether it says yes. */
    boolean isOn() {
        return TypedText.plain(value).matches("(?i)on|yes|true");
    }
}
