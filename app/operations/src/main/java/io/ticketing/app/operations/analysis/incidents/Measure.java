package io.ticketing.app.operations.analysis.incidents;

/** How much clients suffer. The kinds are in the order of their weight. Durations are in nanoseconds. */
public sealed interface Measure {
    /**
     * Requests time out or are answered with "busy".
     *
     * @param share their share of the requests since the harm began, from 0 to 1
     */
    record Failures(long count, double share) implements Measure {}

    /** A host that used to get locks can no longer connect. */
    record RefusedConnections(long count) implements Measure {}

    /** A hold has outlasted what the table of names declares. */
    record Overlong(long heldNanos, long declaredNanos) implements Measure {}

    /** The clients of a key still ask for it, and have not got it for this long. */
    record Stopped(long stoppedNanos) implements Measure {}

    /** The leader is gone, and its standbys cannot take over. */
    record Leaderless(long goneNanos) implements Measure {}

    /** Requests wait far longer than they used to. Both durations are means. */
    record Waits(long waitNanos, long usualNanos) implements Measure {}

    /** Clients that poll are refused far more often than they used to be. Both shares are from 0 to 1. */
    record Polling(double share, double usualShare) implements Measure {}

    /** Returns whether the clients only lose time, and nothing shows that they mind it. */
    default boolean isOnlyDelay() {
        return this instanceof Stopped || this instanceof Waits || this instanceof Polling;
    }
}
