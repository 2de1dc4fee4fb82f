package io.ticketing.app.drills.timeline;

import io.ticketing.app.drills.results.GrantGap;

/** An outage, and how the console measured it. */
public record Downtime(Kind kind, GrantGap gap) {
    /** The events that mark the start and the end of the period. */
    public enum Kind {
        /** The period lies between two grants. */
        GRANT,
        /** The period lies between two grants to the console's test clients. Other clients may have been served. */
        TEST_GRANT,
        /**
         * The period lasts from the loss of one leader until the next leader takes over. This kind is used when
         * requests are too rare for grants to reveal the outage.
         */
        LEADER
    }
}
