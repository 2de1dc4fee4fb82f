package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingCodec;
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
import java.util.stream.Stream;

/**
 * Makes the {@link IncidentList}. The journal decides for the time in which a monitor watched, so that the list agrees with the
 * pager. The reader's own analysis fills in the rest. This class is not thread-safe.
 */
public final class IncidentLister {
    /** A monitor writes each open incident at least once a minute. */
    private static final long STALE_NANOS = TimeUnit.MINUTES.toNanos(3);

    /** Two programs date the same trouble a little differently. */
    private static final long SLACK_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final Decoded<IncidentRecord> incidents = new Decoded<>();
    private final Decoded<Finding> warnings = new Decoded<>();

    /**
     * Returns the list at this instant of the local monotonic clock.
     *
     * @param own the incidents of the reader's own analysis
     * @param ownEnded its ended findings
     */
    public IncidentList list(Journal journal, List<IncidentRecord> own, List<Finding> ownEnded, long nowNanos) {
        ClockMapping clock = journal.clock();
        WatchedTime watched = WatchedTime.of(journal);
        boolean isWatched = watched.includes(nowNanos);
        Stream<IncidentRecord> told = incidents
                .of(
                        journal,
                        JournalEntry.KindCase.INCIDENT,
                        entry -> Optional.of(new IncidentCodec(clock).decode(entry)))
                .map(record -> record.state().isOpen() && (!isWatched || nowNanos - record.knownNanos() > STALE_NANOS)
                        ? record.with(State.UNKNOWN, record.sinceNanos())
                        : record);
        Stream<IncidentRecord> untold = own.stream()
                .filter(record ->
                        !watched.includes(record.lastNanos()) || (record.state().isOpen() && !isWatched))
                .map(record -> isWatched ? record.with(State.ENDED, record.sinceNanos()) : record);
        List<IncidentRecord> all = joined(Stream.concat(told, untold));
        List<ExplainedRelease> releases = ExplainedRelease.allIn(journal).stream()
                .filter(ExplainedRelease::isConfirmed)
                .toList();
        List<IncidentList.Row> rows = all.stream()
                .map(record -> new IncidentList.Row(record, releasesOf(record, releases)))
                .toList();
        Set<ExplainedRelease> placed =
                rows.stream().flatMap(row -> row.releases().stream()).collect(Collectors.toSet());
        Stream<Finding> ended = Stream.concat(
                ownEnded.stream(),
                warnings.of(journal, JournalEntry.KindCase.WARNING, entry -> new FindingCodec(clock)
                                .decode(entry.getWarning(), Map.of()))
                        .filter(finding -> !finding.isActive()));
        return new IncidentList(
                rows,
                besides(all, ended),
                releases.reversed().stream()
                        .filter(release -> !placed.contains(release))
                        .toList(),
                watched);
    }

    /** Two monitors, or a monitor and this reader, have each told of the same incident. The newer word counts. */
    private static List<IncidentRecord> joined(Stream<IncidentRecord> records) {
        List<IncidentRecord> all = new ArrayList<>();
        Map<String, Integer> lastOfSubject = new HashMap<>();
        records.sorted(Comparator.comparingLong(IncidentRecord::sinceNanos).thenComparing(IncidentRecord::id))
                .forEachOrdered(next -> {
                    Integer index = lastOfSubject.get(next.subject());
                    if (index != null && continues(all.get(index), next)) {
                        IncidentRecord first = all.get(index);
                        boolean isNewer = next.state().isOpen() == first.state().isOpen()
                                ? next.knownNanos() > first.knownNanos()
                                : next.state().isOpen();
                        all.set(index, isNewer ? next.with(next.state(), first.sinceNanos()) : first);
                    } else {
                        lastOfSubject.put(next.subject(), all.size());
                        all.add(next);
                    }
                });
        all.sort(Comparator.comparing((IncidentRecord record) -> record.state().isOpen() ? record.state() : State.ENDED)
                .thenComparing(
                        Comparator.comparingLong(IncidentRecord::sinceNanos).reversed()));
        return all;
    }

    private static boolean continues(IncidentRecord first, IncidentRecord next) {
        return (first.state().isOpen() || next.sinceNanos() <= first.lastNanos() + SLACK_NANOS)
                && (first.team().equals(next.team())
                        || first.team().isEmpty()
                        || next.team().isEmpty());
    }

    private static List<ExplainedRelease> releasesOf(IncidentRecord record, List<ExplainedRelease> releases) {
        return releases.stream()
                .filter(release ->
                        isDuring(record, release.atNanos(), release.atNanos()) && record.concerns(release.key()))
                .toList();
    }

    private static boolean isDuring(IncidentRecord record, long fromNanos, long toNanos) {
        return toNanos >= record.sinceNanos() - SLACK_NANOS
                && (record.state().isOpen() || fromNanos <= record.knownNanos() + SLACK_NANOS);
    }

    /** Returns each finding once, unless it is the cause of an incident. */
    private static List<Finding> besides(List<IncidentRecord> incidents, Stream<Finding> ended) {
        Map<List<Object>, List<IncidentRecord>> byCause = incidents.stream()
                .filter(record -> record.cause().isPresent())
                .collect(Collectors.groupingBy(
                        record -> identityOf(record.cause().orElseThrow())));
        Map<List<Object>, List<Finding>> listed = new HashMap<>();
        List<Finding> all = new ArrayList<>();
        ended.forEachOrdered(finding -> {
            long untilNanos = finding.untilNanos().orElseThrow();
            List<Finding> alike = listed.computeIfAbsent(identityOf(finding), _ -> new ArrayList<>());
            if (byCause.getOrDefault(identityOf(finding), List.of()).stream()
                            .noneMatch(record -> isDuring(record, finding.sinceNanos(), untilNanos))
                    && alike.stream()
                            .noneMatch(other -> other.firstNanos() <= untilNanos
                                    && finding.firstNanos()
                                            <= other.untilNanos().orElseThrow())) {
                alike.add(finding);
                all.add(finding);
            }
        });
        all.sort(Comparator.comparingLong(
                        (Finding finding) -> finding.untilNanos().orElseThrow())
                .reversed());
        return all;
    }

    private static List<Object> identityOf(Finding finding) {
        return List.of(finding.kind(), finding.subject());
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
}
