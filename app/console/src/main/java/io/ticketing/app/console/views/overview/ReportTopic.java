package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.state.ExplainedRelease;
import java.util.List;

/** What a saved page is about. Instances are immutable. */
public sealed interface ReportTopic {
    record OfIncident(IncidentList.Row row) implements ReportTopic {}

    /** A finding that belongs to no incident, with the force releases of its keys. */
    record OfFinding(Finding finding, List<ExplainedRelease> releases) implements ReportTopic {}

    /** The last hour of a server that has no trouble to tell of. */
    record LastHour() implements ReportTopic {}
}
