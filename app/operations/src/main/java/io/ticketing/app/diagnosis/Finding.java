package io.ticketing.app.diagnosis;

import io.ticketing.app.insight.client.Party;
import io.ticketing.app.insight.pattern.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.SequencedSet;

/**
 * One episode of trouble. Instants are of the local monotonic clock. Immutable.
 *
 * @param number tells it from the other findings of one diagnosis and of those that follow it. It changes when the server's history has been
 *     read; kind and subject do not
 * @param subject the key, pattern or node that it is about; users' text, not escaped; empty for the server as a whole
 * @param clients whom to call: the holders at fault, or else the clients that suffer; 20 at most
 * @param keys that it is about, the most important first; 10,000 at most, and 500 once it has ended
 * @param pattern present if it is about all keys of a pattern
 * @param untilNanos when it ended; empty while it stands. The sentences of an ended finding describe its last moment
 * @param lostNanos the time that clients have lost by it, added up
 * @param evidence the numbers behind the sentences, by name; times are in seconds
 */
public record Finding(
        long number,
        FindingKind kind,
        Severity severity,
        String subject,
        List<Party> clients,
        SequencedSet<Key> keys,
        Optional<KeyPattern> pattern,
        long sinceNanos,
        OptionalLong untilNanos,
        long lostNanos,
        List<Sentence> summary,
        Sentence advice,
        NextStep nextStep,
        SequencedMap<String, Number> evidence,
        Optional<EvidenceChart> chart) {

    /** Orders by severity, then by the time lost, then the older first. */
    public static final Comparator<Finding> MOST_IMPORTANT_FIRST = Comparator.comparing(Finding::severity)
            .thenComparing(Comparator.comparingLong(Finding::lostNanos).reversed())
            .thenComparingLong(Finding::sinceNanos);

    /** Returns whether it goes on. */
    public boolean stands() {
        return untilNanos.isEmpty();
    }

    /** Returns whether it is about this key. */
    public boolean concerns(Key key) {
        return keys.contains(key) || pattern.filter(all -> all.matches(key)).isPresent();
    }
}
