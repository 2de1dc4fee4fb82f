package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.operations.analysis.incidents.Incident;
import java.util.List;

/**
 * An open incident as the monitor tells it. Alerts are told apart by the subject and the team, so only those are labels of
 * the alert. The subject and the teams are unescaped user text. Instances are immutable.
 *
 * @param link leads to the moment of the last change; empty for a recording
 * @param hasBecomeCritical whether the incident has a critical finding that it did not have when it was last worded
 */
record ReportedIncident(
        Incident incident,
        String team,
        List<String> culpritTeams,
        String summary,
        String advice,
        String link,
        boolean hasBecomeCritical) {
    /** Keeps the words, which say of which moment they are. */
    ReportedIncident with(Incident newer) {
        return new ReportedIncident(newer, team, culpritTeams, summary, advice, link, hasBecomeCritical);
    }

    String subject() {
        return incident.subject();
    }

    /** Returns the kind of the finding that explains the incident, or an empty string. */
    String cause() {
        return incident.finding().map(finding -> finding.kind().id()).orElse("");
    }
}
