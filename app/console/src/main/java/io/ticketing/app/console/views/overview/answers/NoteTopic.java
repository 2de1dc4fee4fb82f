package io.ticketing.app.console.views.overview.answers;

import io.ticketing.app.operations.analysis.incidents.IncidentNote;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.proto.JournalEntry;
import java.util.Optional;

/**
 * The incident on which a note is written. Instances are immutable.
 *
 * @param subject escaped for display
 * @param isRecorded whether the journal has the incident. If not, only this console's own analysis has found it
 */
public record NoteTopic(Target server, IncidentNote.About about, String subject, String began, boolean isRecorded) {
    /** Returns the topic, or empty if the state has no server. */
    public static Optional<NoteTopic> of(IncidentRecord incident, ConsoleState state, IncidentRowFormatter rows) {
        return state.target()
                .map(server -> new NoteTopic(
                        server,
                        IncidentNote.About.of(incident),
                        rows.subject(incident),
                        rows.began(incident),
                        state.journal().of(JournalEntry.KindCase.INCIDENT).containsKey(incident.id())));
    }

    boolean isSameAs(NoteTopic other) {
        return server.isSameServerAs(other.server) && about.isSameIncidentAs(other.about);
    }
}
