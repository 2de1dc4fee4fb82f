package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.stored.SentenceCodec;
import io.ticketing.app.operations.analysis.ledger.Plausible;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Author;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.OperatorText;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.NoteEntry;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What an operator has said about an incident. Times are from the local monotonic clock, and texts are unescaped user text.
 * Instances are immutable.
 */
public record IncidentNote(String id, long atNanos, Author author, String text, About about) {
    /**
     * The incident as the writer saw it.
     *
     * @param id the journal's, or one that only the writer's own analysis has
     */
    public record About(String id, String subject, Optional<Key> key, long sinceNanos, long lastNanos) {
        public static About of(IncidentRecord incident) {
            return new About(
                    incident.id(), incident.subject(), incident.key(), incident.sinceNanos(), incident.lastNanos());
        }

        /** An incident gets another id when a monitor records it, and a subject has one incident at a time. */
        public boolean isSameIncidentAs(About other) {
            return id.equals(other.id)
                    || (subject.equals(other.subject)
                            && Math.max(sinceNanos, other.sinceNanos) - Math.min(lastNanos, other.lastNanos)
                                    <= IncidentRecord.SLACK_NANOS);
        }
    }

    /** Returns this note for a place that has room for this many code points. */
    public IncidentNote shortened(int length) {
        return new IncidentNote(id, atNanos, author, OperatorText.cut(text, length), about);
    }

    /** Returns the journal's notes, the oldest first. */
    static List<IncidentNote> allIn(Journal journal) {
        return journal.of(JournalEntry.KindCase.NOTE).values().stream()
                .map(entry -> decode(entry, journal.clock()))
                .sorted(Comparator.comparingLong(IncidentNote::atNanos).thenComparing(IncidentNote::id))
                .toList();
    }

    private static IncidentNote decode(JournalEntry entry, ClockMapping clock) {
        NoteEntry note = entry.getNote();
        return new IncidentNote(
                entry.getId(),
                clock.nanosAt(entry.getWrittenMillis()),
                Author.of(note.getOperator(), entry.getSender()),
                OperatorText.cut(note.getText(), JournalRules.MAX_NOTE_LENGTH),
                new About(
                        note.getIncident(),
                        note.getSubject(),
                        Plausible.key(note.getKey()),
                        clock.nanosAt(note.getSinceMillis()),
                        clock.nanosAt(note.getLastMillis())));
    }

    /** Returns a note without the id and the date of its entry. The clock must be the journal's. */
    public static NoteEntry encode(About about, String operator, String text, ClockMapping clock) {
        NoteEntry.Builder note = NoteEntry.newBuilder()
                .setIncident(about.id())
                .setSubject(about.subject())
                .setSinceMillis(clock.wallMillisAt(about.sinceNanos()))
                .setLastMillis(clock.wallMillisAt(about.lastNanos()))
                .setOperator(OperatorText.name(operator))
                .setText(text);
        about.key().map(SentenceCodec::encode).ifPresent(note::setKey);
        return note.build();
    }
}
