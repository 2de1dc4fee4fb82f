package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.Measure;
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
        return measure.sentence(subject, lastNanos - sinceNanos);
    }

    Suffering behind(String host) {
        return new Suffering(subject, measure, sinceNanos, lastNanos, host);
    }
}
