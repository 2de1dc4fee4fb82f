package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentFindings;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentNote;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.state.ExplainedRelease;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What one card or one opened row tells of: an incident with the finding to act on, or a finding alone. Instances are
 * immutable.
 */
record Trouble(
        Finding finding, Optional<IncidentRecord> incident, List<ExplainedRelease> releases, List<IncidentNote> notes) {
    /** How soon somebody must act. The most urgent level comes first. */
    enum Urgency {
        CRITICAL,
        INCIDENT,
        WARNING,
        UNCONFIRMED,
        PAUSED,
        QUIET_INCIDENT,
        NOTICE
    }

    static Trouble of(Finding finding, List<ExplainedRelease> releases) {
        return new Trouble(finding, Optional.empty(), releases, List.of());
    }

    private static Trouble of(Finding finding, IncidentList.Row row) {
        return new Trouble(finding, Optional.of(row.incident()), row.releases(), row.notes());
    }

    /** Returns an incident with its cause as the record has it. */
    static Trouble recorded(IncidentList.Row row) {
        return of(IncidentFindings.recorded(row.incident()), row);
    }

    /** Returns the open incidents, the costliest first. Only an active finding of the diagnosis offers a release. */
    static List<Trouble> openIn(OverviewSnapshot snapshot) {
        List<Finding> unclaimed = new ArrayList<>(snapshot.diagnosis().active());
        List<Trouble> open = new ArrayList<>();
        for (IncidentList.Row row : snapshot.list().open()) {
            Optional<Finding> active = IncidentFindings.explaining(row.incident(), unclaimed);
            active.ifPresent(unclaimed::remove);
            open.add(active.map(finding -> of(finding, row)).orElseGet(() -> recorded(row)));
        }
        open.sort(Comparator.comparingLong((Trouble trouble) -> trouble.cost().failed())
                .thenComparingLong(trouble -> trouble.cost().waitedNanos())
                .reversed());
        return open;
    }

    Optional<IncidentList.Row> row() {
        return incident.map(record -> new IncidentList.Row(record, releases, notes));
    }

    boolean goesOn() {
        return incident.map(IncidentRecord::goesOn).orElseGet(finding::goesOn);
    }

    Cost cost() {
        return incident.map(IncidentRecord::cost).orElseGet(finding::cost);
    }

    boolean isOpenIncident() {
        return incident.filter(record -> record.state().isOpen()).isPresent();
    }

    /** Returns whether the trouble is over, and no single one of its causes can stand for it. */
    boolean isToldByItsCauses() {
        return !finding.isActive()
                && incident.filter(record -> record.causes().size() > 1).isPresent();
    }

    /** An open incident is never less than a warning, and is critical only while a finding confirms that. */
    Severity severity() {
        return !isOpenIncident() || (finding.isActive() && finding.severity() == Severity.CRITICAL)
                ? finding.severity()
                : Severity.WARNING;
    }

    Urgency urgency(OverviewSnapshot snapshot) {
        if (severity() == Severity.NOTICE) {
            return Urgency.NOTICE;
        }
        if (snapshot.isLastSeen(finding)) {
            return Urgency.UNCONFIRMED;
        }
        if (!goesOn()) {
            return incident.isPresent() ? Urgency.QUIET_INCIDENT : Urgency.PAUSED;
        }
        return severity() == Severity.CRITICAL
                ? Urgency.CRITICAL
                : incident.isPresent() ? Urgency.INCIDENT : Urgency.WARNING;
    }
}
