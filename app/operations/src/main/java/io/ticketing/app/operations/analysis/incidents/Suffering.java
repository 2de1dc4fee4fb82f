package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The harm that the last five minutes show for a pattern, a key or a host. Times are from the local monotonic clock.
 * Instances are immutable.
 *
 * @param lastNanos when the harm was last seen
 * @param holder the host whose holds bear most of it, or an empty string
 */
public record Suffering(Subject subject, Measure measure, long sinceNanos, long lastNanos, String holder) {
    /** Harm that was not seen for this long has paused or stopped. */
    static final long PRESENT_NANOS = TimeUnit.MINUTES.toNanos(1);

    boolean isPresentAt(long nowNanos) {
        return nowNanos - lastNanos < PRESENT_NANOS;
    }

    Optional<Key> key() {
        return subject instanceof Subject.OfKey(Key key) ? Optional.of(key) : Optional.empty();
    }

    /** Says who suffers how much. */
    FindingMessage sentence() {
        Object lasted = FindingMessage.span(lastNanos - sinceNanos);
        return switch (measure) {
            case Measure.Failures(long count, double share) ->
                FindingMessage.of(
                        subject instanceof Subject.OfAddress ? "lasting.failures.host" : "lasting.failures",
                        subject,
                        FindingMessage.share(share),
                        count,
                        lasted);
            case Measure.RefusedConnections(long count) -> FindingMessage.of("lasting.refused", subject, count, lasted);
            case Measure.Overlong(long heldNanos, long declaredNanos) ->
                FindingMessage.of(
                        "lasting.overlong",
                        subject,
                        FindingMessage.span(heldNanos),
                        FindingMessage.span(declaredNanos));
            case Measure.Stopped(long nanos) ->
                FindingMessage.of("lasting.stopped", subject, FindingMessage.span(nanos));
            case Measure.Leaderless(long nanos) ->
                FindingMessage.of("lasting.leaderless", subject, FindingMessage.span(nanos));
            case Measure.Waits(long waitNanos, long usualNanos) ->
                FindingMessage.of(
                        "lasting.waits", subject, FindingMessage.span(waitNanos), FindingMessage.span(usualNanos));
            case Measure.Polling(double share, double usualShare) ->
                FindingMessage.of(
                        "degraded.tries", FindingMessage.share(share), subject, FindingMessage.share(usualShare));
        };
    }

    Suffering behind(String host) {
        return new Suffering(subject, measure, sinceNanos, lastNanos, host);
    }
}
