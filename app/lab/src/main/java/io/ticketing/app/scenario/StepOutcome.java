package io.ticketing.app.scenario;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What became of a request or a grant, as scenarios write it: in lower case, with a hyphen between words. */
public enum StepOutcome {
    /** The request waits; no reply yet. */
    QUEUED,
    /** Reply A. */
    GRANTED,
    /** Reply T. */
    TIMED_OUT,
    /** Reply B. */
    BUSY,
    /** Reply R. */
    RELEASED,
    /** Reply N. */
    NOT_CURRENT,
    /** A lease ended and the key was taken away. */
    EXPIRED,
    /** A waiter's connection closed. */
    DROPPED;

    /** As a scenario writes it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether a client is sent something. */
    public boolean isReply() {
        return switch (this) {
            case GRANTED, TIMED_OUT, BUSY, RELEASED, NOT_CURRENT -> true;
            case QUEUED, EXPIRED, DROPPED -> false;
        };
    }

    static Optional<StepOutcome> of(String word) {
        return Arrays.stream(values())
                .filter(outcome -> outcome.word().equals(word))
                .findFirst();
    }

    static List<String> words() {
        return Arrays.stream(values()).map(StepOutcome::word).toList();
    }
}
