package io.ticketing.app.drills.run;

/**
 * The time between two consecutive grants, as the clients of a drill saw them. The instants come from
 * {@link System#nanoTime}.
 */
public record GrantGap(long fromNanos, long toNanos) {
    /** A gap that is longer than this is worth reporting even if the leader was not affected. */
    public static final long NOTABLE_NANOS = 400_000_000L;

    /** How long a fault, or its undoing, may take to stop the grants. */
    public static final long EFFECT_NANOS = 1_000_000_000L;

    /** Returns whether something that happened at this instant may have caused or prolonged the gap. */
    boolean mayResultFrom(long causeNanos) {
        return causeNanos < toNanos && fromNanos < causeNanos + EFFECT_NANOS;
    }

    long nanos() {
        return toNanos - fromNanos;
    }

    double millis() {
        return nanos() / 1e6;
    }
}
