package io.ticketing.app.drills.application;

import io.ticketing.app.drills.plans.PlayedFault;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A way in which an application did not survive its faults, whatever its data shows.
 *
 * @param client the id of the client; empty if the mistake is that of all
 * @param after the last fault that could have reached the client before
 * @param sentence what happened and where to look, in English
 */
record Mistake(Kind kind, OptionalInt client, Optional<PlayedFault> after, String sentence) {
    /** The kinds, whose names appear in the JSON report. */
    enum Kind {
        NEEDS_ONE_NODE,
        WORKER_ENDED,
        WORKER_STUCK,
        FEWER_THREADS,
        KEYS_ABANDONED,
        UNRELEASED_LOCK
    }
}
