package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.stored.FindingCodec;
import io.ticketing.app.operations.analysis.findings.stored.MonitorsWord;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord.State;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.JournalEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Makes the {@link IncidentList}. The journal decides for the time in which a monitor watched, so that the list agrees with the
 * pager. The reader's own analysis fills in the rest. This class is not thread-safe.
 */
public final class IncidentLister {
    /** A monitor writes each open incident at least once a minute. */
    private static final long STALE_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final Decoded<IncidentRecord> incidents = new Decoded<>();
    private final Decoded<Finding> warnings = new Decoded<>();
    private IncidentList listed = IncidentList.NONE;
    private List<IncidentRecord> listedOwn = List.of();
    private List<Finding> listedEnded = List.of();
    private long listedNanos;

    /**
     * Returns the list at this instant of the local monotonic clock.
     *
     * @param own the incidents of the reader's own analysis
     * @param ownEnded its ended findings
     */
    @SuppressWarnings("ReferenceEquality") // The lists are large, and are the same objects while unchanged.
    public IncidentList list(Journal journal, List<IncidentRecord> own, List<Finding> ownEnded, long nowNanos) {
        // Readers ask many times a second, and only a monitor's silence changes the list without any news.
        if (journal != listed.source()
                || own != listedOwn
                || ownEnded != listedEnded
                || Math.abs(nowNanos - listedNanos) >= TimeUnit.SECONDS.toNanos(1)) {
            listed = make(journal, own, ownEnded, nowNanos);
            listedOwn = own;
            listedEnded = ownEnded;
            listedNanos = nowNanos;
        }
        return listed;
    }

    private IncidentList make(Journal journal, List<IncidentRecord> own, List<Finding> ownEnded, long nowNanos) {
        ClockMapping clock = journal.clock();
        WatchedTime watched = WatchedTime.of(journal);
        boolean isWatched = watched.includes(nowNanos);
        Stream<Version> told = incidents
                .of(
                        journal,
                        JournalEntry.KindCase.INCIDENT,
                        entry -> Optional.of(new IncidentCodec(clock).decode(entry)))
                .map(record -> isAbandoned(record, isWatched, nowNanos)
                        ? record.closed(record.isMended() ? State.ENDED : State.UNKNOWN, record.knownNanos())
                        : record)
                .map(record -> new Version(record, true));
        Stream<Version> missed = own.stream()
                .filter(record ->
                        (record.state().isOpen() && !isWatched) || (!record.goesOn() && wasMissed(record, watched)))
                .map(record ->
                        isWatched && record.state().isOpen() ? record.closed(State.ENDED, record.knownNanos()) : record)
                .map(record -> new Version(record, false));
        List<IncidentRecord> all = oneOfEach(Stream.concat(told, missed));
        List<ExplainedRelease> releases = IncidentList.releasesIn(journal);
        List<IncidentList.Row> rows = all.stream()
                .map(record -> IncidentList.Row.of(record, releases))
                .toList();
        Set<ExplainedRelease> placed =
                rows.stream().flatMap(row -> row.releases().stream()).collect(Collectors.toSet());

        Stream<Finding> stored = Stream.concat(
                        warnings.of(
                                        journal,
                                        JournalEntry.KindCase.WARNING,
                                        entry -> new FindingCodec(clock).decode(entry.getWarning(), Map.of()))
                                .filter(finding -> !finding.isActive()),
                        MonitorsWord.of(journal).stream()
                                .flatMap(word -> word.endedAmong(journal.of(JournalEntry.KindCase.WARNING)
                                        .values())))
                .sorted(Comparator.comparingLong(Finding::sinceNanos).thenComparingLong(Finding::number));
        List<Finding> ended = eachOnce(Stream.concat(ownEnded.stream(), stored));
        return new IncidentList(
                rows,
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

    private static boolean wasMissed(IncidentRecord own, WatchedTime watched) {
        return !LongStream.of(own.sinceNanos() + IncidentRecord.SLACK_NANOS, own.lastNanos(), own.knownNanos())
                .allMatch(watched::includes);
    }

    /** A monitor's record of an incident, or the reader's own. */
    private record Version(IncidentRecord record, boolean isTold) {
        private static final Comparator<Version> BEST_FIRST = Comparator.comparing(
                        (Version version) -> !version.record.state().isOpen())
                .thenComparing(version -> version.record.state() == State.UNKNOWN)
                .thenComparing(version -> !version.isTold)
                .thenComparingLong(version -> -version.record.knownNanos());

        /** Returns whether a record that begins no earlier tells of the same incident. Older monitors began one for each team. */
        boolean reaches(IncidentRecord next) {
            boolean isHandedOn = !record.team().isEmpty()
                    && !next.team().isEmpty()
                    && !next.team().equals(record.team());
            long slackNanos = isHandedOn ? -IncidentRecord.SLACK_NANOS : IncidentRecord.SLACK_NANOS;
            return record.state().isOpen() || next.sinceNanos() <= record.lastNanos() + slackNanos;
        }
    }

    /**
     * Chooses one whole record where several tell of the same incident. Returns the open incidents, then the quiet
     * ones, and then the others, each with the newest first.
     */
    private static List<IncidentRecord> oneOfEach(Stream<Version> versions) {
        Map<String, List<Version>> bySubject = new HashMap<>();
        versions.sorted(Comparator.comparingLong((Version next) -> next.record().sinceNanos())
                        .thenComparing(next -> next.record().id()))
                .forEachOrdered(next -> {
                    List<Version> kept = bySubject.computeIfAbsent(next.record().subject(), _ -> new ArrayList<>());
                    if (kept.isEmpty() || !kept.getLast().reaches(next.record())) {
                        kept.add(next);
                    } else if (Version.BEST_FIRST.compare(next, kept.getLast()) < 0) {
                        // A monitor's record stays if it alone has the beginning.
                        long laterNanos = next.record().sinceNanos()
                                - kept.getLast().record().sinceNanos();
                        if (!kept.getLast().isTold() || laterNanos <= IncidentRecord.SLACK_NANOS) {
                            kept.removeLast();
                        }
                        kept.add(next);
                    }
                });
        return bySubject.values().stream()
                .flatMap(List::stream)
                .map(Version::record)
                .sorted(Comparator.comparing(
                                (IncidentRecord record) -> record.state().isOpen() ? record.state() : State.ENDED)
                        .thenComparing(Comparator.comparingLong(IncidentRecord::sinceNanos)
                                .reversed())
                        .thenComparing(IncidentRecord::id))
                .toList();
    }

    /** An incident that has just been written is open, even if its monitor's watch has not arrived. */
    private static boolean isAbandoned(IncidentRecord record, boolean isWatched, long nowNanos) {
        return record.state().isOpen()
                && nowNanos - record.knownNanos() > (isWatched ? STALE_NANOS : WatchedTime.PATIENCE_NANOS);
    }

    /** Decodes each entry once, because a month has thousands. */
    private static final class Decoded<T> {
        private IdentityHashMap<JournalEntry, Optional<T>> known = new IdentityHashMap<>();
        private ClockMapping clock = Journal.NONE.clock();

        Stream<T> of(Journal journal, JournalEntry.KindCase kind, Function<JournalEntry, Optional<T>> decode) {
            IdentityHashMap<JournalEntry, Optional<T>> before =
                    journal.clock().equals(clock) ? known : new IdentityHashMap<>();
            known = new IdentityHashMap<>();
            clock = journal.clock();
            journal.of(kind).values().forEach(entry -> known.put(entry, before.computeIfAbsent(entry, decode)));
            return known.values().stream().flatMap(Optional::stream);
        }
    }

    /** Returns each ended finding once, the newest first. Of two that tell of the same, the earlier one stays unless the other knows more. */
    private static List<Finding> eachOnce(Stream<Finding> ended) {
        Map<String, List<Finding>> bySubject = new HashMap<>();
        ended.forEachOrdered(finding -> {
            List<Finding> kept = bySubject.computeIfAbsent(finding.subject(), _ -> new ArrayList<>());
            if (kept.stream().allMatch(known -> !known.isSameEpisodeAs(finding) || knowsMore(finding, known))) {
                kept.removeIf(known -> known.isSameEpisodeAs(finding));
                kept.add(finding);
            }
        });
        return bySubject.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(Finding::sinceNanos).reversed().thenComparing(Finding::subject))
                .toList();
    }

    /** The history of a busy server reaches back only minutes. */
    private static boolean knowsMore(Finding next, Finding known) {
        return !known.severity().isAtLeast(next.severity())
                || next.firstNanos() < known.firstNanos() - IncidentRecord.SLACK_NANOS;
    }
}
