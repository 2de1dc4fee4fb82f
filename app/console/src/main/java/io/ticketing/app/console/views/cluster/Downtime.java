package io.ticketing.app.console.views.cluster;

import io.ticketing.app.operations.platform.words.Formats;
import java.time.Duration;

/** A period in which clients were not served. Times come from the local monotonic clock. */
record Downtime(Kind kind, long fromNanos, long toNanos) {
    /** The events that mark the start and the end of the period. */
    enum Kind {
        /** The period lies between two grants. */
        GRANT,
        /**
         * The period lasts from the loss of one leader until the next leader takes over. This kind is used when
         * requests are too rare for grants to reveal the outage.
         */
        LEADER
    }

    long nanos() {
        return toNanos - fromNanos;
    }

    /** Returns whether the periods share more than an instant. Two gaps on either side of one grant do not. */
    boolean overlaps(Downtime other) {
        return fromNanos < other.toNanos && other.fromNanos < toNanos;
    }

    String length() {
        return Formats.measured(Duration.ofNanos(nanos()));
    }
}
