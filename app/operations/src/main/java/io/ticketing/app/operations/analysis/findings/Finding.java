package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.SequencedSet;

/**
 * A problem that was detected on a server, from its first occurrence to its last. Times are from the local
 * monotonic clock. Instances are immutable.
 *
 * @param number identifies the finding in this diagnosis and in later ones. The number changes once the server's
 *     history has been loaded; the kind and the subject do not
 * @param subject the affected key, key pattern or node, as unescaped user text; empty if the finding is about the whole
 *     server
 * @param clients the holders that cause the problem, or else the clients that suffer from it; at most 20
 * @param keys the affected keys, most important first; at most 10,000, and at most 500 once the finding has ended
 * @param pattern present if the finding is about all keys of a pattern, such as {@code user:*}
 * @param untilNanos when the finding ended; empty while it is active. The summary of an ended finding describes its
 *     worst moment
 * @param lostNanos the total time that clients have lost because of the problem
 * @param evidence the numbers that the summary is based on, by name; times are in seconds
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
    public static final Comparator<Finding> BY_IMPORTANCE = Comparator.comparing(Finding::severity)
            .thenComparing(Comparator.comparingLong(Finding::lostNanos).reversed())
            .thenComparingLong(Finding::sinceNanos);

    /** Returns whether the problem is still present. */
    public boolean isActive() {
        return untilNanos.isEmpty();
    }

    /** Returns whether this key is affected: it is in {@link #keys} or matches {@link #pattern}. */
    public boolean concerns(Key key) {
        return keys.contains(key) || pattern.filter(all -> all.matches(key)).isPresent();
    }
}
