package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.HoldRecord;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A problem that was detected on a server, told as its latest occurrence. Times are from the local monotonic clock.
 * Instances are immutable.
 *
 * @param number identifies the finding in this diagnosis and in later ones. The number changes once the server's
 *     history has been loaded; the kind and the subject do not
 * @param subject the affected key, key pattern, host, nodes or limit, depending on the kind, as unescaped user text;
 *     empty if the finding is about the whole server
 * @param clients the holders that cause the problem, or else the clients that suffer from it; at most 20. A host
 *     whose connections are refused has sent no request, and is therefore not among them
 * @param keys the affected keys, most important first; at most 10,000, and at most 500 once the finding has ended
 * @param pattern present if the finding is about all keys of a pattern, such as {@code user:*}
 * @param sinceNanos when the latest occurrence began
 * @param pausedNanos when the trouble was last seen, if it is not happening now but the finding is still active,
 *     because the trouble is expected back or clients still suffer from it. Such a finding is never critical
 * @param untilNanos when the finding ended; empty while it is active. The summary of an ended finding describes its
 *     worst moment
 * @param earlier the last {@value #MAX_EARLIER} occurrences before the latest, newest first. The evidence
 *     {@code occurrences} counts all
 * @param cost what the latest occurrence has cost
 * @param lostNanos the total time that clients have lost because of the problem, in all occurrences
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
        OptionalLong pausedNanos,
        OptionalLong untilNanos,
        List<Occurrence> earlier,
        Cost cost,
        long lostNanos,
        List<FindingMessage> summary,
        FindingMessage advice,
        NextStep nextStep,
        SequencedMap<String, Number> evidence,
        Optional<EvidenceChart> chart) {

    /** The highest number of clients that are listed. */
    public static final int MAX_CLIENTS = 20;

    /** The highest number of earlier occurrences that are listed. */
    public static final int MAX_EARLIER = 20;

    /** The names under which the evidence has a cost, for the journal and JSON. */
    public static final String FAILED = "latestFailures";

    public static final String REFUSED_TRIES = "latestRefusedTries";
    public static final String WAITED = "latestWaitedSeconds";

    /** Every row of a table asks for its finding, so only so many keys are compared with a pattern. */
    private static final int MAX_MATCHED_KEYS = 50;

    /** The numbers of the journal's findings lie around this one, far below those of an analysis and its alarms. */
    public static final long JOURNAL_NUMBER = Long.MIN_VALUE / 2;

    /** Orders findings by severity, then by the time lost (most first), then by age (oldest first). */
    public static final Comparator<Finding> BY_HARM = Comparator.comparing(Finding::severity)
            .thenComparing(Comparator.comparingLong(Finding::lostNanos).reversed())
            .thenComparingLong(Finding::sinceNanos);

    /** Orders findings as {@link #BY_HARM} does, except that those that only pause come last within their severity. */
    public static final Comparator<Finding> BY_IMPORTANCE = Comparator.comparing(Finding::severity)
            .thenComparing(Finding::isPaused)
            .thenComparing(BY_HARM);

    /** Returns whether the finding has not ended. Its trouble is happening now, or only {@linkplain #isPaused pauses}. */
    public boolean isActive() {
        return untilNanos.isEmpty();
    }

    /** Returns whether the finding is active although its trouble is not happening now. */
    public boolean isPaused() {
        return pausedNanos.isPresent();
    }

    /** Returns whether the trouble is happening now. */
    public boolean goesOn() {
        return isActive() && !isPaused();
    }

    /** Returns when trouble that does not go on was last seen, or else the given instant. */
    public long lastNanos(long nowNanos) {
        return untilNanos.orElse(pausedNanos.orElse(nowNanos));
    }

    /** Returns whether the trouble has stopped without an event that gives the time. A hold may only have ceased to matter. */
    public boolean isEndEstimated() {
        boolean needsEnding = !goesOn() && (kind.explainsHarm() || kind == FindingKind.OWN_LOCK);
        return kind.isEstimated()
                || (needsEnding
                        && summary.stream()
                                .noneMatch(sentence -> sentence.name().startsWith("ending.")));
    }

    /** Returns the requests that wait now because of this trouble. */
    public long waiting() {
        return goesOn()
                ? evidence.getOrDefault("waiting", evidence.getOrDefault("waitingBehind", 0))
                        .longValue()
                : 0;
    }

    /** Returns whether the check counts the requests that wait because of this trouble. */
    public boolean countsWaiting() {
        return evidence.containsKey("waiting") || evidence.containsKey("waitingBehind");
    }

    /** Returns the hosts that are to blame, if this kind of finding blames any. */
    public List<String> culprits() {
        return clients.stream()
                .filter(_ -> kind.blamesItsClients())
                .map(ClientSnapshot::host)
                .distinct()
                .toList();
    }

    /**
     * Returns whether a monitor has found this, and not the reader's own analysis. Such a finding of a diagnosis agrees with the
     * present keys, also while the events lag.
     */
    public boolean isFromJournal() {
        return number < JOURNAL_NUMBER / 2;
    }

    /** Returns whether both tell of the same trouble, whoever has found them. The subject changes with the worst key. */
    public boolean isSameTroubleAs(Finding other) {
        // A lock by hand is "your lock" to the console that took it, and a long hold to everybody else.
        boolean isOneLock =
                Stream.of(this, other).allMatch(one -> one.kind == FindingKind.OWN_LOCK || one.is(Variant.BY_HAND));
        return (kind == other.kind
                        || (isOneLock && (kind == FindingKind.OWN_LOCK || other.kind == FindingKind.OWN_LOCK)))
                && (kind != FindingKind.STALLED || is(Variant.LOCK_OUT) == other.is(Variant.LOCK_OUT))
                // Each crash is a trouble of its own, although several in one pattern have the same subject.
                && (kind != FindingKind.DEAD_HOLDER || !Collections.disjoint(keys, other.keys))
                && (subject.equals(other.subject)
                        || (!keys.isEmpty()
                                && !other.keys.isEmpty()
                                && keys.contains(other.keys.getFirst())
                                && other.keys.contains(keys.getFirst())));
    }

    /** Returns whether this finding of the kind {@link FindingKind#THRESHOLD} tells of this threshold. */
    public boolean isOf(Threshold threshold) {
        return summary.getFirst().arguments().contains(threshold.text());
    }

    /** Returns the case of its kind that gives this finding another title, if any. */
    public Optional<Variant> variant() {
        for (Variant variant : Variant.values()) {
            if (is(variant)) {
                return Optional.of(variant);
            }
        }
        return Optional.empty();
    }

    public boolean is(Variant variant) {
        for (FindingMessage sentence : summary) {
            if (sentence.name().startsWith(variant.sentence())) {
                return true;
            }
        }
        return false;
    }

    /** Returns when the oldest of the listed occurrences began. */
    public long firstNanos() {
        return earlier.isEmpty() ? sinceNanos : earlier.getLast().sinceNanos();
    }

    /** Returns whether this key is affected: it is in {@link #keys} or matches {@link #pattern}. */
    public boolean concerns(Key key) {
        return keys.contains(key) || pattern.filter(all -> all.matches(key)).isPresent();
    }

    /** Returns whether this pattern is affected, or one of the most important keys matches it. */
    private boolean concerns(KeyPattern other) {
        return pattern.filter(other::equals).isPresent()
                || keys.stream().limit(MAX_MATCHED_KEYS).anyMatch(other::matches);
    }

    /** Returns whether a key or a pattern is affected, or a host is to blame. */
    public boolean isAbout(Subject other) {
        return switch (other) {
            case Subject.OfKey(Key key) -> concerns(key);
            case Subject.OfPattern(KeyPattern all) -> concerns(all);
            case Subject.OfAddress host -> blames(host);
            case Subject.OfOwner _, Subject.OfConnection _, Subject.OfName _ -> false;
        };
    }

    /** Selects the culprits' holds of the affected keys in the time of the latest occurrence. */
    public Predicate<HoldRecord> blamedHolds() {
        Set<String> hosts = Set.copyOf(culprits());
        KeyPattern ofSubject = new KeyPattern(subject);
        long lastNanos = lastNanos(Long.MAX_VALUE);
        return hold -> hold.untilNanos() > sinceNanos
                && hold.grantedNanos() < lastNanos
                && hosts.contains(hold.client().host())
                && (concerns(hold.key()) || ofSubject.matches(hold.key()));
    }

    private boolean blames(Subject.OfAddress host) {
        return kind.blamesItsClients() && clients.stream().anyMatch(client -> host.includes(client.address()));
    }

    public Finding withNumber(long next) {
        return with(next, keys, pausedNanos, untilNanos, summary, advice, nextStep);
    }

    /** Returns a copy that has ended at this instant, in the past tense and with this advice. */
    public Finding endedAt(long nanos, FindingMessage next) {
        List<FindingMessage> past =
                summary.stream().map(sentence -> sentence.inTense(false)).toList();
        return with(number, keys, OptionalLong.empty(), OptionalLong.of(nanos), past, next, nextStep);
    }

    /** Returns a copy for a moment that has passed, which offers no release and has at most this many keys. */
    public Finding withoutLocks(int maxKeys) {
        SequencedSet<Key> first = Collections.unmodifiableSequencedSet(
                new LinkedHashSet<>(keys.stream().limit(maxKeys).toList()));
        NextStep step = nextStep instanceof NextStep.Release ? new NextStep.ShowTimeline(keys.getFirst()) : nextStep;
        return with(number, first, pausedNanos, untilNanos, summary, advice, step);
    }

    private Finding with(
            long number,
            SequencedSet<Key> keys,
            OptionalLong pausedNanos,
            OptionalLong untilNanos,
            List<FindingMessage> summary,
            FindingMessage advice,
            NextStep nextStep) {
        return new Finding(
                number,
                kind,
                severity,
                subject,
                clients,
                keys,
                pattern,
                sinceNanos,
                pausedNanos,
                untilNanos,
                earlier,
                cost,
                lostNanos,
                summary,
                advice,
                nextStep,
                evidence,
                chart);
    }
}
