package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.stored.FindingCodec;
import io.ticketing.app.operations.analysis.findings.stored.StoredDiagnosis;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord.State;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.JournalEntry;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the {@link IncidentList}. It is the journal's, so that it agrees with the pager. Only a reader that judges for itself
 * adds what it has found while no monitor watched. This class is not thread-safe.
 */
public final class IncidentLister {
    /** A monitor writes each open incident at least once a minute. */
    static final long STALE_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final Comparator<IncidentRecord> OPEN_AND_NEWEST_FIRST = Comparator.comparing(
                    (IncidentRecord record) -> record.state().isOpen() ? record.state() : State.ENDED)
            .thenComparing(Comparator.comparingLong(IncidentRecord::sinceNanos).reversed())
            .thenComparing(IncidentRecord::id);

    private final Decoded<IncidentRecord> incidents = new Decoded<>(
            JournalEntry.KindCase.INCIDENT,
            (clock, entry) -> Optional.of(entry)
                    .filter(_ -> entry.getIncident().getReplacedBy().isEmpty())
                    .map(new IncidentCodec(clock)::decode));
    private final Decoded<Finding> warnings = new Decoded<>(
            JournalEntry.KindCase.WARNING,
            (clock, entry) -> new FindingCodec(clock)
                    .decode(entry.getWarning(), Map.of())
                    .filter(finding -> !finding.isActive()));
    private IncidentList listed = IncidentList.NONE;
    private List<IncidentRecord> listedOwn = List.of();
    private List<Finding> listedEnded = List.of();
    private long listedNanos;

    /** Returns the journal's list at this instant of the local monotonic clock. */
    public static IncidentList of(Journal journal, long nowNanos) {
        return new IncidentLister().list(journal, List.of(), Diagnosis.NONE, DeclaredKeys.NONE, nowNanos);
    }

    /**
     * Returns a reader's list at this instant of the local monotonic clock.
     *
     * @param own the incidents of the reader's own analysis
     * @param shown the diagnosis that the reader shows
     * @param declared the reader's declarations, which may hide an open incident
     */
    @SuppressWarnings("ReferenceEquality") // The lists are large, and are the same objects while unchanged.
    public IncidentList list(
            Journal journal, List<IncidentRecord> own, Diagnosis shown, DeclaredKeys declared, long nowNanos) {
        List<IncidentRecord> usedOwn = shown.judged().isPresent() ? List.of() : own;
        // Readers ask many times a second, and only a monitor's silence changes the list without any news.
        if (journal != listed.source()
                || usedOwn != listedOwn
                || shown.ended() != listedEnded
                || Math.abs(nowNanos - listedNanos) >= TimeUnit.SECONDS.toNanos(1)) {
            listed = make(journal, usedOwn, shown, declared, nowNanos);
            listedOwn = usedOwn;
            listedEnded = shown.ended();
            listedNanos = nowNanos;
        }
        return listed;
    }

    /** Returns the journal's warnings that have ended, in no particular order. */
    public List<Finding> endedWarnings(Journal journal) {
        return warnings.in(journal);
    }

    private IncidentList make(
            Journal journal, List<IncidentRecord> own, Diagnosis shown, DeclaredKeys declared, long nowNanos) {
        boolean isJudged = StoredDiagnosis.ofJudge(journal).isPresent();
        WatchedTime watched = isJudged ? WatchedTime.of(journal).including(nowNanos) : WatchedTime.of(journal);
        List<IncidentRecord> unwatched = own.stream()
                .filter(record ->
                        watched.misses(record.sinceNanos(), record.state().isOpen() ? nowNanos : record.knownNanos()))
                .toList();
        boolean hasOwnDeclarations = StoredDiagnosis.ofJudge(journal)
                .filter(stored -> stored.hasOther(declared))
                .isPresent();
        long patienceNanos = watched.includes(nowNanos) ? STALE_NANOS : WatchedTime.PATIENCE_NANOS;
        List<IncidentRecord> stored = incidents.in(journal).stream()
                .filter(record -> unwatched.stream().noneMatch(next -> goesOnAs(record, next)))
                .filter(record -> !hasOwnDeclarations || !isNormal(record, declared, shown, own))
                .map(record -> record.state().isOpen() && !isJudged && nowNanos - record.knownNanos() > patienceNanos
                        ? record.closed(record.isMended() ? State.ENDED : State.UNKNOWN, record.knownNanos())
                        : record)
                .toList();
        List<IncidentRecord> all = Stream.concat(stored.stream(), unwatched.stream())
                .sorted(OPEN_AND_NEWEST_FIRST)
                .toList();

        List<ExplainedRelease> releases = IncidentList.releasesIn(journal);
        List<IncidentList.Row> rows = all.stream()
                .map(record -> IncidentList.Row.of(record, releases))
                .toList();
        Set<ExplainedRelease> placed =
                rows.stream().flatMap(row -> row.releases().stream()).collect(Collectors.toSet());
        List<Finding> ended = ended(
                        journal,
                        shown,
                        watched,
                        hasOwnDeclarations && shown.judged().isEmpty())
                .sorted(Comparator.comparingLong(Finding::sinceNanos).reversed().thenComparing(Finding::subject))
                .toList();
        return new IncidentList(
                NotePlacement.withNotes(rows, journal),
                ended,
                ended.stream()
                        .filter(finding -> all.stream().noneMatch(record -> IncidentFindings.isToldBy(record, finding)))
                        .toList(),
                releases.reversed().stream()
                        .filter(release -> !placed.contains(release))
                        .toList(),
                watched,
                journal);
    }

    /** The journal has no notices. A reader that judges by other declarations takes from it only what is older than its own data. */
    private Stream<Finding> ended(Journal journal, Diagnosis shown, WatchedTime watched, boolean judgesOtherwise) {
        return Stream.concat(
                warnings.in(journal).stream()
                        .filter(stored -> !judgesOtherwise
                                || stored.untilNanos().orElseThrow()
                                        < shown.scope().fromNanos()),
                shown.ended().stream()
                        .filter(finding -> judgesOtherwise
                                || finding.severity() == Severity.NOTICE
                                || (!finding.isFromJournal()
                                        && watched.misses(
                                                finding.firstNanos(),
                                                finding.untilNanos().orElseThrow()))));
    }

    /** A subject has one open incident at a time, so the reader's is the one that the last monitor has left open. */
    private static boolean goesOnAs(IncidentRecord stored, IncidentRecord own) {
        return stored.id().equals(own.id())
                || (stored.state().isOpen()
                        && stored.subject().equals(own.subject())
                        && own.sinceNanos() <= stored.knownNanos());
    }

    /**
     * Whether a hold is too long by the reader's declaration shows only in its own analysis. With a short history, that has the
     * warning long before the incident.
     */
    private static boolean isNormal(
            IncidentRecord stored, DeclaredKeys declared, Diagnosis shown, List<IncidentRecord> own) {
        if (!stored.state().isOpen() || stored.isCritical() || stored.key().isEmpty()) {
            return false;
        }
        Expectation expected = declared.of(stored.key().get());
        return !expected.mayBeMutex()
                || (expected.longestHold().isPresent()
                        && shown.judged().isEmpty()
                        && shown.scope().isComplete()
                        && shown.active().stream()
                                .noneMatch(finding -> finding.severity().isAtLeast(Severity.WARNING)
                                        && finding.concerns(stored.key().get()))
                        && own.stream()
                                .noneMatch(record -> record.state().isOpen()
                                        && record.concerns(stored.key().get())));
    }

    /** Decodes each entry of one kind once, because a month has thousands. */
    private static final class Decoded<T> {
        private final JournalEntry.KindCase kind;
        private final BiFunction<ClockMapping, JournalEntry, Optional<T>> decode;
        private IdentityHashMap<JournalEntry, Optional<T>> known = new IdentityHashMap<>();
        private Journal source = Journal.NONE;
        private List<T> all = List.of();

        Decoded(JournalEntry.KindCase kind, BiFunction<ClockMapping, JournalEntry, Optional<T>> decode) {
            this.kind = kind;
            this.decode = decode;
        }

        @SuppressWarnings("ReferenceEquality") // The journal keeps the same map while a kind has no news.
        List<T> in(Journal journal) {
            boolean hasSameClock = journal.clock().equals(source.clock());
            if (!hasSameClock || journal.of(kind) != source.of(kind)) {
                IdentityHashMap<JournalEntry, Optional<T>> before = hasSameClock ? known : new IdentityHashMap<>();
                known = new IdentityHashMap<>();
                for (JournalEntry entry : journal.of(kind).values()) {
                    known.put(entry, before.computeIfAbsent(entry, _ -> decode.apply(journal.clockOf(entry), entry)));
                }
                all = known.values().stream().flatMap(Optional::stream).toList();
            }
            source = journal;
            return all;
        }
    }
}
