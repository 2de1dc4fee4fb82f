package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * The course of one finding, through all its occurrences: its present state, its worst moment and its totals. Times are
 * from the local monotonic clock.
 */
final class Episode {
    private static final int MAX_KEYS_ONCE_ENDED = 500;

    /** From this occurrence on, a finding lasts through its pauses. */
    private static final int HABIT = 3;

    /** Trouble that has returned must stay away for this long to count as ended. */
    private static final long DISTRUST_NANOS = 45 * Check.SECOND;

    private final Object identity;
    private long number;
    private long sinceNanos;
    private final long beganNanos;
    private long seenNanos;
    private long longestPauseNanos;
    private int occurrences = 1;
    private Finding worst;
    private double worstIntensity;
    private Impact earlier = Impact.NONE;
    private Impact current = Impact.NONE;
    private Optional<Expectation> judgedBy = Optional.empty();
    private boolean isRedeclared;
    private boolean followsOtherTrouble;
    private Optional<EvidenceChart> lastChart = Optional.empty();

    /** What the check reported last, or null between occurrences and after the end. */
    private @Nullable Symptom latest;

    Episode(long number, long sinceNanos, Symptom first, long nowNanos) {
        this.number = number;
        this.identity = first.identity();
        this.sinceNanos = sinceNanos;
        this.beganNanos = sinceNanos;
        this.worst = first.describe();
        see(first, nowNanos);
    }

    void see(Symptom symptom, long nowNanos) {
        if (symptom.intensity() >= worstIntensity || symptom.severity() != worst.severity()) {
            worst = symptom.describe();
            worstIntensity = symptom.intensity();
        }
        latest = symptom;
        current = current.max(symptom.impact());
        seenNanos = nowNanos;
    }

    /** Notes whether the table of names has changed for this finding since it was last reported. */
    void compareDeclaration(CheckRound now) {
        Optional<Expectation> declared = firstKey().map(now::declared);
        judgedBy = seenNanos == now.nanos() ? declared : judgedBy;
        isRedeclared = !declared.equals(judgedBy);
    }

    /** Returns whether a symptom is the same trouble again. */
    boolean isRepeatedBy(Symptom symptom) {
        return kind() == symptom.kind()
                && severity() == symptom.severity()
                && (identity.equals(symptom.identity()) || worst.subject().equals(symptom.subject()));
    }

    /** Takes the place of an episode that this one repeats. If the trouble never went away, it still counts once. */
    void succeed(Episode before) {
        boolean isSameOccurrence = beganNanos <= before.beganNanos + Check.SECOND;
        number = before.number;
        sinceNanos = Math.min(sinceNanos, before.sinceNanos);
        occurrences = before.occurrences + (isSameOccurrence ? 0 : 1);
        longestPauseNanos = Math.max(before.longestPauseNanos, seenNanos - before.seenNanos);
        // The totals of an occurrence that reaches back into the previous one include that one.
        boolean overlaps = isSameOccurrence || beganNanos < before.seenNanos;
        earlier = overlaps ? before.earlier : before.earlier.plus(before.current);
        current = overlaps ? current.max(before.current) : current;
        if (before.worstIntensity > worstIntensity) {
            worst = before.worst;
            worstIntensity = before.worstIntensity;
        }
    }

    /** Notes whether a host of this warning has had another one before, perhaps of another kind or on another key. */
    void compareWith(Episode before) {
        followsOtherTrouble |= before.kind().explainsHarm()
                && before.severity() != Severity.NOTICE
                && seenNanos - before.seenNanos <= 2 * DISTRUST_NANOS
                && !Collections.disjoint(hosts(), before.hosts());
    }

    private List<String> hosts() {
        return worst.clients().stream().map(ClientSnapshot::host).toList();
    }

    private boolean hasReturned() {
        return kind().explainsHarm() && (hasRecurred() || followsOtherTrouble);
    }

    /** Ends the present occurrence, and lets go of its locks and of most of its keys, which would waste memory. */
    void pause() {
        lastChart = Objects.requireNonNull(latest).buildChart().map(EvidenceChart::withoutLastSlot);
        latest = null;
        worst = new Finding(
                number,
                kind(),
                severity(),
                worst.subject(),
                worst.clients(),
                Collections.unmodifiableSequencedSet(new LinkedHashSet<>(
                        worst.keys().stream().limit(MAX_KEYS_ONCE_ENDED).toList())),
                worst.pattern(),
                sinceNanos,
                OptionalLong.empty(),
                worst.lostNanos(),
                worst.summary(),
                worst.advice(),
                worst.nextStep() instanceof NextStep.Release || worst.nextStep() instanceof NextStep.ReleaseOwn
                        ? new NextStep.ShowTimeline(worst.keys().getFirst())
                        : worst.nextStep(),
                worst.evidence(),
                Optional.empty());
    }

    /** Returns for how long after its last occurrence this finding still counts as active. */
    long expectedBackNanos() {
        long leastNanos = hasReturned() ? DISTRUST_NANOS : 0;
        return occurrences < HABIT
                ? leastNanos
                : Math.clamp(longestPauseNanos * 3 / 2, leastNanos, EpisodeTracker.RECURRENCE_NANOS);
    }

    Finding asActive() {
        if (latest == null) {
            return tell(
                    worst,
                    earlier.plus(current),
                    FindingMessage.of(hasRecurred() || hasReturned() ? "recurring.advice" : "aftermath.advice"),
                    lastChart,
                    OptionalLong.empty());
        }
        Finding now = latest.describe();
        return tell(
                now,
                earlier.plus(current).withMomentOf(latest.impact()),
                now.advice(),
                latest.buildChart(),
                OptionalLong.empty());
    }

    Finding asEnded() {
        FindingMessage advice = isRedeclared
                ? FindingMessage.of("ended.redeclared")
                : worst.advice().inThePast().orElseGet(() -> FindingMessage.of("ended.advice"));
        return tell(worst, earlier.plus(current), advice, lastChart, OptionalLong.of(seenNanos));
    }

    private Finding tell(
            Finding moment,
            Impact impact,
            FindingMessage advice,
            Optional<EvidenceChart> chart,
            OptionalLong untilNanos) {
        List<FindingMessage> summary = new ArrayList<>(moment.summary());
        SequencedMap<String, Number> evidence = new LinkedHashMap<>(moment.evidence());
        if (hasRecurred()) {
            summary.add(FindingMessage.of("recurring", occurrences));
            evidence.put("occurrences", (long) occurrences);
        }
        summary.addAll(impact.sentences());
        impact.addTo(evidence);
        if (latest == null) {
            summary.replaceAll(sentence -> sentence.inThePast().orElse(sentence));
        }
        return new Finding(
                number,
                kind(),
                untilNanos.isPresent() ? severityOnceEnded() : moment.severity(),
                moment.subject(),
                moment.clients(),
                moment.keys(),
                moment.pattern(),
                sinceNanos,
                untilNanos,
                Math.max(moment.lostNanos(), impact.lostNanos()),
                List.copyOf(summary),
                advice,
                moment.nextStep(),
                Collections.unmodifiableSequencedMap(evidence),
                chart);
    }

    FindingKind kind() {
        return worst.kind();
    }

    Severity severity() {
        return worst.severity();
    }

    SequencedSet<Key> keys() {
        return worst.keys();
    }

    Optional<Key> firstKey() {
        return worst.keys().stream().findFirst();
    }

    long sinceNanos() {
        return sinceNanos;
    }

    /** Returns when the present occurrence began. */
    long beganNanos() {
        return beganNanos;
    }

    long seenNanos() {
        return seenNanos;
    }

    boolean isRedeclared() {
        return isRedeclared;
    }

    boolean hasRecurred() {
        return occurrences > 1;
    }

    /** That this program could not reach a server needs no action once it has reconnected. */
    Severity severityOnceEnded() {
        return kind() == FindingKind.UNREACHABLE && severity() == Severity.WARNING ? Severity.NOTICE : severity();
    }
}
