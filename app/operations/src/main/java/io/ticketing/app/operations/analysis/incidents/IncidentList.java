package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What has happened on a server: the one list that the Overview shows and {@code ticketing journal} prints. Instances are immutable.
 *
 * @param incidents the open ones, and then the others, the newest first
 * @param ended the ended findings, the newest first
 * @param warnings those of them that explain no incident
 * @param releases the confirmed force releases that belong to no incident, the newest first
 * @param source the journal from which the list was made
 */
public record IncidentList(
        List<Row> incidents,
        List<Finding> ended,
        List<Finding> warnings,
        List<ExplainedRelease> releases,
        WatchedTime watched,
        Journal source) {
    public static final IncidentList NONE =
            new IncidentList(List.of(), List.of(), List.of(), List.of(), WatchedTime.NEVER, Journal.NONE);

    /** A link is dated by another machine's clock. */
    private static final long LINK_SLACK_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** An incident, the force releases of its keys while it was open, and the notes on it, each the oldest first. */
    public record Row(IncidentRecord incident, List<ExplainedRelease> releases, List<IncidentNote> notes) {
        /** Creates a row without notes. */
        public Row(IncidentRecord incident, List<ExplainedRelease> releases) {
            this(incident, releases, List.of());
        }

        static Row of(IncidentRecord record, List<ExplainedRelease> all) {
            return new Row(
                    record,
                    all.stream()
                            .filter(release -> record.overlaps(release.atNanos(), release.atNanos())
                                    && record.concerns(release.key()))
                            .toList());
        }
    }

    static List<ExplainedRelease> releasesIn(Journal journal) {
        return ExplainedRelease.allIn(journal).stream()
                .filter(ExplainedRelease::isConfirmed)
                .toList();
    }

    /** Returns this list with a monitor's own open incidents, which are newer than the journal's. */
    public IncidentList withOpen(List<IncidentRecord> records) {
        List<ExplainedRelease> all = releasesIn(source);
        Stream<Row> past = incidents.stream()
                .skip(open().size())
                .filter(row -> records.stream()
                        .noneMatch(own -> own.id().equals(row.incident().id())));
        List<Row> rows = Stream.concat(records.stream().map(record -> Row.of(record, all)), past)
                .toList();
        return new IncidentList(NotePlacement.withNotes(rows, source), ended, warnings, releases, watched, source);
    }

    /**
     * Returns the notes from this instant on whose incidents the list lacks, because only their writers' consoles have found
     * them. Ask the whole list, and not a part of it.
     */
    public List<IncidentNote> strayNotesSince(long nanos) {
        Set<IncidentNote> placed =
                incidents.stream().flatMap(row -> row.notes().stream()).collect(Collectors.toSet());
        return IncidentNote.allIn(source).stream()
                .filter(note -> note.atNanos() >= nanos && !placed.contains(note))
                .toList();
    }

    /** Returns what is open, or has reached this instant of the local monotonic clock or a later one. */
    public IncidentList since(long nanos) {
        return new IncidentList(
                incidents.stream()
                        .filter(row -> row.incident().state().isOpen()
                                || row.incident().knownNanos() >= nanos)
                        .toList(),
                endedSince(ended, nanos),
                endedSince(warnings, nanos),
                releases.stream().filter(release -> release.atNanos() >= nanos).toList(),
                watched,
                source);
    }

    private static List<Finding> endedSince(List<Finding> all, long nanos) {
        return all.stream().filter(finding -> finding.lastNanos(nanos) >= nanos).toList();
    }

    /** Returns the incidents whose pages are open, those that go on before the quiet ones. */
    public List<Row> open() {
        return incidents.stream()
                .takeWhile(row -> row.incident().state().isOpen())
                .toList();
    }

    /** Returns the incident of which a finding is a cause. */
    public Optional<Row> causedBy(Finding finding) {
        return incidents.stream()
                .filter(row -> (!finding.isActive() || row.incident().goesOn())
                        && IncidentFindings.isToldBy(row.incident(), finding))
                .findFirst();
    }

    /** Returns whether the list has every incident of the journals that this state is connected to. */
    public boolean isCompleteFor(ConsoleState state) {
        return state.journal().isReadFrom(state.nodes(), JournalDepth.JOURNAL_DEPTH_CONCLUSIONS)
                && state.journal().hasClock() == source.hasClock()
                && source.isReadFrom(state.nodes(), JournalDepth.JOURNAL_DEPTH_CONCLUSIONS);
    }

    /** Returns the incident that a page of this instant tells of. A page without a key is about an outage, or else about a host. */
    public Optional<Row> pagedAt(Optional<Key> key, long atNanos) {
        return incidents.stream()
                .filter(row -> distance(row.incident(), atNanos) <= LINK_SLACK_NANOS)
                .filter(row -> key.map(row.incident()::concerns)
                        .orElseGet(() -> row.incident().subject().isEmpty()
                                || row.incident().key().isEmpty()))
                .min(Comparator.comparingLong((Row row) -> distance(row.incident(), atNanos))
                        .thenComparing(row -> !row.incident().key().equals(key)));
    }

    private static long distance(IncidentRecord incident, long atNanos) {
        long afterNanos = incident.state().isOpen() ? 0 : atNanos - incident.knownNanos();
        return Math.max(0, Math.max(incident.sinceNanos() - atNanos, afterNanos));
    }

    /** Returns a finding as it must be told: one that has ended needs watching for as long as its incident is open. */
    public Finding told(Finding finding) {
        if (finding.isActive() || !finding.advice().equals(FindingMessage.NO_ACTION)) {
            return finding;
        }
        long untilNanos = finding.untilNanos().getAsLong();
        boolean isOpen = open().stream()
                .map(Row::incident)
                .anyMatch(
                        incident -> untilNanos >= incident.sinceNanos() && IncidentFindings.isAbout(incident, finding));
        return isOpen ? finding.endedAt(untilNanos, FindingMessage.STILL_OPEN) : finding;
    }
}
