package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.proto.JournalEntry;
import java.util.List;
import java.util.Optional;

/**
 * An open incident, with what a monitor must write down so that another analysis can go on with it. Instances are immutable.
 *
 * @param patterns the patterns that belong to it
 * @param longestPauseNanos the longest time after which its harm has come back
 * @param wasOnlyDelay whether it may still turn out to be a delay that passes by itself
 * @param resumed the journal's entry, if the incident was open when the analysis began
 */
public record TrackedIncident(
        Incident incident,
        IncidentRecord record,
        List<KeyPattern> patterns,
        long longestPauseNanos,
        boolean wasOnlyDelay,
        Optional<JournalEntry> resumed) {

    /**
     * Returns the team to page, which stays the same until only other teams suffer. Another team means another page.
     *
     * @param paged the team that this monitor has paged for the incident, if it has paged
     */
    public String teamToPage(Optional<String> paged, NameLookup names) {
        List<String> teams = incident.teams(names);
        return paged.or(() -> resumed.map(entry -> entry.getIncident().getTeam()))
                .filter(team -> !incident.isPresent() || teams.isEmpty() || teams.contains(team))
                .orElse(teams.isEmpty() ? "" : teams.getFirst());
    }

    /** Returns the entry that a page of this team continues. */
    public Optional<JournalEntry> resumedFor(String team) {
        return resumed.filter(entry -> entry.getIncident().getTeam().equals(team));
    }
}
