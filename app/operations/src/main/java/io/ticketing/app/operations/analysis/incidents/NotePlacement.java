package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.JournalEntry;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Gives each note to one incident of a list. That is the one with the note's id, if the list has it. A reader's own analysis
 * has ids of its own, so otherwise it is the incident of the same keys and the same time. This class is not thread-safe.
 */
final class NotePlacement {
    /** Entries come from other programs, and could replace each other in a circle. */
    private static final int MAX_REPLACEMENTS = 8;

    private final Map<String, IncidentRecord> byId = new LinkedHashMap<>();
    private final Map<String, JournalEntry> entries;

    private NotePlacement(List<IncidentList.Row> rows, Journal journal) {
        rows.forEach(row -> byId.put(row.incident().id(), row.incident()));
        entries = journal.of(JournalEntry.KindCase.INCIDENT);
    }

    /** Returns these rows, each with its notes of the journal. */
    static List<IncidentList.Row> withNotes(List<IncidentList.Row> rows, Journal journal) {
        List<IncidentNote> all = IncidentNote.allIn(journal);
        if (all.isEmpty()) {
            return rows;
        }
        NotePlacement placement = new NotePlacement(rows, journal);
        Map<Optional<String>, List<IncidentNote>> placed = all.stream()
                .collect(Collectors.groupingBy(
                        note -> placement.incidentOf(note.about()).map(IncidentRecord::id)));
        return rows.stream()
                .map(row -> new IncidentList.Row(
                        row.incident(),
                        row.releases(),
                        List.copyOf(
                                placed.getOrDefault(Optional.of(row.incident().id()), List.of()))))
                .toList();
    }

    private Optional<IncidentRecord> incidentOf(IncidentNote.About about) {
        String id = about.id();
        for (int step = 0; step < MAX_REPLACEMENTS && !byId.containsKey(id); step++) {
            id = entries.getOrDefault(id, JournalEntry.getDefaultInstance())
                    .getIncident()
                    .getReplacedBy();
        }
        return Optional.ofNullable(byId.get(id)).or(() -> mostAlike(about));
    }

    private Optional<IncidentRecord> mostAlike(IncidentNote.About about) {
        return byId.values().stream()
                .filter(incident -> about.sinceNanos() <= latestStartOf(incident)
                        && incident.sinceNanos() - about.lastNanos() <= IncidentRecord.SLACK_NANOS)
                .filter(incident -> incident.subject().equals(about.subject()) || sharesKey(incident, about))
                .min(Comparator.comparing(
                                (IncidentRecord incident) -> !incident.subject().equals(about.subject()))
                        .thenComparingLong(incident -> Math.abs(incident.sinceNanos() - about.sinceNanos())));
    }

    /** A console that has arrived late dates the trouble from then, and a monitor renews its record only now and then. */
    private static long latestStartOf(IncidentRecord incident) {
        return incident.goesOn()
                ? incident.knownNanos() + IncidentLister.STALE_NANOS
                : incident.lastNanos() + IncidentRecord.SLACK_NANOS;
    }

    /**
     * Two analyses may group keys into different patterns, but two incidents of the journal are two troubles, even if the list
     * leaves one out. An incident of the service itself is not about its key.
     */
    private boolean sharesKey(IncidentRecord incident, IncidentNote.About about) {
        return !(entries.containsKey(about.id()) && entries.containsKey(incident.id()))
                && !incident.subject().isEmpty()
                && !about.subject().isEmpty()
                && about.key().filter(incident::concerns).isPresent();
    }
}
