package io.ticketing.app.learn.simulation;

import io.ticketing.app.operations.platform.yaml.YamlFields;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The outcome of a request or a grant. Scenario files write it in lower case with hyphens. */
public enum StepOutcome {
    /** The request is waiting and has no reply yet. */
    QUEUED,
    /** The server granted the lock (reply A). */
    GRANTED,
    /** The wait ended without a grant (reply T). */
    TIMED_OUT,
    /** The server refused the request because a limit was reached (reply B). */
    BUSY,
    /** The server released the lock (reply R). */
    RELEASED,
    /** The server released nothing, because the request did not match a current grant (reply N). */
    NOT_CURRENT,
    /** A lease ended, and the holder lost the key. */
    EXPIRED,
    /** A waiter was removed because its connection closed. */
    DROPPED;

    /** Returns the name used in scenario files. */
    public String word() {
        return YamlFields.wordOf(this);
    }

    /** Returns whether this outcome sends a reply to a client. */
    public boolean isReply() {
        return switch (this) {
            case GRANTED, TIMED_OUT, BUSY, RELEASED, NOT_CURRENT -> true;
            case QUEUED, EXPIRED, DROPPED -> false;
        };
    }

    public static Optional<StepOutcome> of(String word) {
        return Arrays.stream(values())
                .filter(outcome -> outcome.word().equals(word))
                .findFirst();
    }

    public static List<String> words() {
        return Arrays.stream(values()).map(StepOutcome::word).toList();
    }
}
