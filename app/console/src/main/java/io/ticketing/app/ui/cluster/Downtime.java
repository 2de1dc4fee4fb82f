package io.ticketing.app.ui.cluster;

import io.ticketing.app.drill.ReportText;

/** A time in which clients got nothing, by the local monotonic clock. */
record Downtime(Kind kind, long fromNanos, long toNanos) {
    /** What its ends are. */
    enum Kind {
        /** Two grants. */
        GRANT,
        /** Two leaders, where clients ask too seldom for their grants to tell. */
        LEADER
    }

    boolean overlaps(Downtime other) {
        return fromNanos <= other.toNanos && other.fromNanos <= toNanos;
    }

    /** As a drill's result has it. */
    String length() {
        return ReportText.SPOKEN.millis((toNanos - fromNanos) / 1e6);
    }
}
