package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalEntry;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An open incident with what its page needs beyond the record. It is trouble that is worth waking somebody: lasting
 * harm to the clients of a pattern, a critical finding, or an outage. Instances are immutable.
 *
 * @param harm the harm as the rule last saw it; empty while a finding alone is the reason for the incident
 * @param hosts the hosts that suffer or suffered last, the worst first; at most 100
 * @param cause the active finding that explains the harm
 * @param alarms the critical findings and the outage. Each is an incident by itself
 * @param isPresent false once the rule has seen no trouble for a while, although it may still come back
 */
public record Incident(
        IncidentRecord record,
        Optional<Suffering> harm,
        List<String> hosts,
        Optional<Finding> cause,
        List<Finding> alarms,
        boolean isPresent,
        Resumption resumption) {
    /**
     * What a monitor must write down, so that another analysis can go on with the incident.
     *
     * @param longestPauseNanos the longest time after which the harm has come back
     * @param wasOnlyDelay whether it may still turn out to be a delay that passes by itself
     * @param resumed the journal's entry, if the incident was open when the analysis began
     */
    public record Resumption(
            List<String> patterns, long longestPauseNanos, boolean wasOnlyDelay, Optional<JournalEntry> resumed) {
        public static final Resumption NONE = new Resumption(List.of(), 0, false, Optional.empty());

        /** Returns the resumed entry if an operator's monitor has written it, and so has paged for it. */
        public Optional<IncidentEntry> page() {
            return resumed.map(JournalEntry::getIncident).filter(entry -> !entry.getOnlyBuiltIn());
        }
    }

    /** Returns an incident of which only the record is left. */
    public static Incident ended(IncidentRecord record) {
        return new Incident(record, Optional.empty(), List.of(), Optional.empty(), List.of(), false, Resumption.NONE);
    }

    /**
     * Returns the team to page, which stays the same until only other teams suffer. Another team means another page.
     *
     * @param paged the team that this monitor has paged for the incident, if it has paged
     */
    public String teamToPage(Optional<String> paged, NameLookup names) {
        List<String> teams = teams(names);
        return paged.or(() -> resumption.page().map(IncidentEntry::getTeam))
                .filter(team -> !isPresent || teams.isEmpty() || teams.contains(team))
                .orElse(teams.isEmpty() ? "" : teams.getFirst());
    }

    /** Returns the finding to act on: the cause of the harm, or else the first alarm. */
    public Optional<Finding> finding() {
        return cause.or(() -> alarms.stream().findFirst());
    }

    /** Returns whether the incident has a critical finding now. */
    public boolean isCritical() {
        return alarms.stream().anyMatch(finding -> finding.severity() == Severity.CRITICAL);
    }

    /** Returns the pattern as unescaped user text, or an empty string for the service. */
    public String subject() {
        return record.subject();
    }

    /** Returns the hosts that are to blame, while the trouble goes on. */
    public List<String> culprits() {
        return record.goesOn() ? record.blamed() : List.of();
    }

    /**
     * Returns the teams that suffer, starting with the one to call. The team of the keys comes first if its own hosts
     * suffer, and stands in if no host has a team. The service's incident is for its operators, and has no team.
     */
    public List<String> teams(NameLookup names) {
        return teams(record, hosts, names);
    }

    static List<String> teams(IncidentRecord record, List<String> hosts, NameLookup names) {
        if (record.subject().isEmpty()) {
            return List.of();
        }
        String ofKeys = record.key()
                .flatMap(one -> names.ofKey(one.text()))
                .map(Service::team)
                .orElse("");
        List<String> ofHosts = teamsOf(hosts, names)
                .sorted(Comparator.comparing((String team) -> !team.equals(ofKeys)))
                .toList();
        return ofHosts.isEmpty() && !ofKeys.isEmpty() ? List.of(ofKeys) : ofHosts;
    }

    /** Returns the teams of the {@link #culprits}. */
    public List<String> culpritTeams(NameLookup names) {
        return teamsOf(culprits(), names).toList();
    }

    private static Stream<String> teamsOf(List<String> hosts, NameLookup names) {
        return hosts.stream()
                .flatMap(host -> names.ofAddress(host).stream())
                .map(Service::team)
                .filter(team -> !team.isEmpty())
                .distinct();
    }
}
