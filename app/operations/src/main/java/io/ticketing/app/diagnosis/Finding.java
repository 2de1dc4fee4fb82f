package io.ticketing.app.diagnosis;

import io.ticketing.app.insight.client.ClientSnapshot;
import io.ticketing.app.insight.pattern.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.SequencedSet;

/**
 * One episode of a problem. Times are from the local monotonic clock. Instances are immutable.
 *
 * @param number identifies the finding in this diagnosis and in later ones. The number changes once the server's
 *     history has been loaded; the kind and the subject do not
 * @param subject the affected key, pattern or node, as unescaped user text; empty if the finding is about the whole
 *     server
 * @param clients the holders that cause the problem, or else the clients that suffer from it; at most 20
 * @param keys the affected keys, most important first; at most 10,000, and at most 500 once the finding has ended
 * @param pattern present if the finding is about all keys of a pattern
 * @param untilNanos when the finding ended; empty while it is active. The sentences of an ended finding describe its
 *     last moment
 * @param lostNanos the total time that clients have lost because of the problem
 * @param evidence the numbers that the sentences are based on, by name; times are in seconds
 */
public record Finding(
        long number,
        FindingKind kind,
        Severity severity,
        String subject,
        List<ClientSnapshot> clients,
        SequencedSet<Key> keys,
        Optional<KeyPattern> pattern,
        long sinceNanos,
        OptionalLong untilNanos,
        long lostNanos,
        List<FindingMessage> summary,
        FindingMessage advice,
        NextStep nextStep,
        SequencedMap<String, Number> evidence,
        Optional<EvidenceChart> chart) {

    /** Orders findings by severity, then by the time lost (most first), then by age (oldest first). */
    public static final Comparator<Finding> MAX_IMPORTANT_FIRST = Comparator.comparing(Finding::severity)
            .thenComparing(Comparator.comparingLong(Finding::lostNanos).reversed())
            .thenComparingLong(Finding::sinceNanos);

    /** Returns whether the finding is still active. */
    public boolean isActive() {
        return untilNanos.isEmpty();
    }

    /** Returns whether the finding lists this key or has a pattern that matches it. */
    public boolean concerns(Key key) {
        return keys.contains(key) || pattern.filter(all -> all.matches(key)).isPresent();
    }
}
