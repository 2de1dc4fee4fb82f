package io.ticketing.app.drill;

/**
 * The time between two consecutive grants, as the clients of a drill saw them. The instants come from
 * {@link System#nanoTime}.
 */
public record GrantGap(long fromNanos, long toNanos) {
    double millis() {
        return (toNanos - fromNanos) / 1e6;
    }
}
