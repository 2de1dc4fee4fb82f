package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.client.Subject;

/** How much the clients of an incident suffer. Durations are in nanoseconds. */
public sealed interface Measure {
    /**
     * Requests time out or are answered with "busy".
     *
     * @param share their share of the requests since the harm began, from 0 to 1
     * @param pauseNanos the longest time from one burst to the next, in whole minutes, if they count only as short bursts; otherwise 0
     */
    record Failures(long count, double share, long pauseNanos) implements Measure {}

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

    /** A monitor has written this sentence to the journal, and the reader has not measured the harm itself yet. */
    record Told(FindingMessage words) implements Measure {}

    /** Says how much this subject has suffered in a time of this length. */
    default FindingMessage sentence(Subject subject, long lastedNanos) {
        Object lasted = FindingMessage.span(lastedNanos);
        return switch (this) {
            case Failures(long count, double share, long pauseNanos) ->
                FindingMessage.of(
                        pauseNanos > 0
                                ? "lasting.bursts"
                                : subject instanceof Subject.OfAddress ? "lasting.failures.host" : "lasting.failures",
                        subject,
                        FindingMessage.share(share),
                        count,
                        lasted);
            case Told(FindingMessage words) -> words;
            case RefusedConnections(long count) -> FindingMessage.of("lasting.refused", subject, count, lasted);
            case Overlong(long heldNanos, long declaredNanos) ->
                FindingMessage.of(
                        "lasting.overlong",
                        subject,
                        FindingMessage.span(heldNanos),
                        FindingMessage.span(declaredNanos));
            case Stopped(long nanos) -> FindingMessage.of("lasting.stopped", subject, FindingMessage.span(nanos));
            case Leaderless(long nanos) -> FindingMessage.of("lasting.leaderless", subject, FindingMessage.span(nanos));
            case Waits(long waitNanos, long usualNanos) ->
                FindingMessage.of(
                        "lasting.waits", subject, FindingMessage.span(waitNanos), FindingMessage.span(usualNanos));
            case Polling(double share, double usualShare) ->
                FindingMessage.of(
                        "degraded.tries", FindingMessage.share(share), subject, FindingMessage.share(usualShare));
        };
    }

    /** Returns whether the clients only lose time, and nothing shows that they mind it. */
    default boolean isOnlyDelay() {
        return this instanceof Stopped || this instanceof Waits || this instanceof Polling;
    }
}
