package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.stored.StoredDiagnosis;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.Judge;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses what a reader shows: the diagnosis of the monitor that judges the server, or else its own. To the monitor's, it adds
 * only what the reader alone can know. Times are from the local monotonic clock. This class is not thread-safe.
 */
final class DiagnosisChoice {
    /** Another monitor takes over in less time, so the cards do not change twice in a failover. */
    private static final long HANDOVER_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** The last diagnosis of a monitor that has stopped is shown for at most this long, however slowly the history loads. */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** Commands ask for the diagnosis after each update. */
    private static final long CHECK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1) / 5;

    /** When each dead holder was last seen back, by the subject of its finding. */
    private final Map<String, Long> backNanos = new HashMap<>();

    private @Nullable Heard heard;
    private Checked checked = new Checked(List.of(), false, false);
    private OptionalLong checkedNanos = OptionalLong.empty();
    private long agreedNanos;
    private boolean ignoresJudge;
    private boolean hasOwn;
    private Diagnosis own = Diagnosis.NONE;
    private Diagnosis chosen = Diagnosis.NONE;

    /** The newest diagnosis of a judge, and when it arrived. */
    private record Heard(Judge judge, StoredDiagnosis stored, long arrivedNanos) {}

    /** What the present keys and the reader's declarations have left of it. */
    private record Checked(List<Finding> findings, boolean speaksForReader, boolean agreesWithKeys) {}

    /**
     * Returns the diagnosis to show.
     *
     * @param reader is given the keys whose present state is needed. It returns empty while no keys arrive, and the findings
     *     then stay as they were last seen
     * @param warnings returns the journal's warnings that have ended
     */
    Diagnosis choose(
            Diagnosis nextOwn,
            Journal journal,
            Function<Set<Key>, Optional<StoredDiagnosis.Reader>> reader,
            Supplier<List<Finding>> warnings,
            long presentNanos) {
        hasOwn |= nextOwn.scope().isComplete();
        boolean isJudging = hear(journal, presentNanos);
        Heard last = heard;
        if (last == null || ignoresJudge) {
            return nextOwn;
        }
        if (nextOwn.isSameAs(own)
                && checkedNanos.stream().anyMatch(nanos -> presentNanos - nanos < CHECK_EVERY_NANOS)) {
            return chosen;
        }
        own = nextOwn;
        Optional<StoredDiagnosis.Reader> present = reader.apply(last.stored().keys());
        // The first keys must not wait for the next check.
        checkedNanos = present.isPresent() ? OptionalLong.of(presentNanos) : OptionalLong.empty();
        present.ifPresent(keys -> checked = check(last.stored(), keys, presentNanos));
        // The next diagnosis settles a contradiction, unless this version misreads a finding.
        agreedNanos = checked.agreesWithKeys() || present.isEmpty() || !hasOwn ? presentNanos : agreedNanos;
        long ageNanos = isJudging ? 0 : presentNanos - last.arrivedNanos();
        boolean isOwn = hasOwn
                ? ageNanos > HANDOVER_NANOS || presentNanos - agreedNanos > HANDOVER_NANOS || !checked.speaksForReader()
                : ageNanos > KEPT_NANOS || (chosen.judged().isEmpty() && present.isEmpty());
        if (isOwn) {
            chosen = own;
        } else {
            Diagnosis.Judged judged = new Diagnosis.Judged(
                    last.judge(),
                    last.stored().atNanos(),
                    Optional.of(last.stored().scope())
                            .filter(_ ->
                                    ageNanos <= HANDOVER_NANOS && present.isPresent() && checked.speaksForReader()),
                    isJudging && checked.speaksForReader() && checked.agreesWithKeys());
            Diagnosis next = new Diagnosis(
                    active(present.isPresent()),
                    ended(Stream.concat(warnings.get().stream(), last.stored().endedNotices()), presentNanos),
                    0,
                    own.scope(),
                    Optional.of(judged));
            // Views take the same instance to mean that nothing has changed.
            chosen = next.equals(chosen) ? chosen : next;
        }
        return chosen;
    }

    /** Chooses the reader's own diagnosis from now on. */
    void ignoreJudge() {
        ignoresJudge = true;
    }

    /** Returns whether a monitor judges now. The nodes say so by their monotonic clocks, so a wrong date cannot hide it. */
    private boolean hear(Journal journal, long presentNanos) {
        Optional<StoredDiagnosis> current = StoredDiagnosis.ofJudge(journal);
        if (current.isPresent()
                && (heard == null
                        || !heard.stored().entry().equals(current.get().entry()))) {
            agreedNanos = heard == null ? presentNanos : agreedNanos;
            StoredDiagnosis stored = current.get();
            long atNanos = Math.clamp(stored.atNanos(), presentNanos - HANDOVER_NANOS, presentNanos);
            heard = new Heard(
                    journal.judge().orElseThrow(),
                    new StoredDiagnosis(stored.entry(), stored.clock(), atNanos),
                    presentNanos);
            checkedNanos = OptionalLong.empty();
        }
        return current.isPresent();
    }

    /** A holder's return shows only while its new grant lasts, so it is remembered until the monitor has looked again. */
    private Checked check(StoredDiagnosis stored, StoredDiagnosis.Reader reader, long presentNanos) {
        backNanos.values().removeIf(nanos -> nanos < stored.atNanos());
        stored.holdersBack(reader).forEach(subject -> backNanos.put(subject, presentNanos));
        List<Finding> all = stored.findings(reader);
        List<Finding> standing = all.stream()
                .filter(finding ->
                        finding.kind() != FindingKind.DEAD_HOLDER || !backNanos.containsKey(finding.subject()))
                .toList();
        return new Checked(
                standing, stored.speaksFor(reader), stored.agreesWith(reader) && standing.size() == all.size());
    }

    /** The reader alone knows which locks it has taken by hand, and which nodes it cannot reach. The caller adds its alarms. */
    private List<Finding> active(boolean seesKeys) {
        List<Finding> ownLocks = own.active().stream()
                .filter(finding -> finding.kind() == FindingKind.OWN_LOCK)
                .toList();
        List<Finding> ofJudge = checked.findings().stream()
                .filter(finding -> !hasOwn || finding.kind() != FindingKind.THRESHOLD)
                .filter(finding -> (seesKeys || !finding.kind().isAboutNodes())
                        && ownLocks.stream().noneMatch(finding::isSameTroubleAs))
                .toList();
        Stream<Finding> ofNodes = own.active().stream()
                .filter(finding -> finding.kind().isAboutNodes()
                        && ofJudge.stream().noneMatch(other -> other.kind() == finding.kind()));
        return Stream.of(ofJudge.stream(), ownLocks.stream(), ofNodes)
                .flatMap(Function.identity())
                .sorted(Finding.BY_IMPORTANCE)
                .toList();
    }

    private static List<Finding> ended(Stream<Finding> all, long presentNanos) {
        return all.filter(finding -> finding.lastNanos(presentNanos) >= presentNanos - TimeWindow.HOUR.nanos())
                .filter(finding -> finding.kind().endsForOtherReaders())
                .sorted(Comparator.comparingLong(finding -> -finding.lastNanos(presentNanos)))
                .limit(Diagnosis.MAX_ENDED)
                .toList();
    }
}
