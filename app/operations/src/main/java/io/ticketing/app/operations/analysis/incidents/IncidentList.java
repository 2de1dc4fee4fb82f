package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.state.ExplainedRelease;
import java.util.List;

/**
 * What has happened on a server: the one list that the Overview shows and {@code ticketing journal} prints. Instances are immutable.
 *
 * @param incidents the open ones, and then the others, the newest first
 * @param warnings the ended findings that explain no incident, the newest first
 * @param releases the confirmed force releases that belong to no incident, the newest first
 */
public record IncidentList(
        List<Row> incidents, List<Finding> warnings, List<ExplainedRelease> releases, WatchedTime watched) {
    public static final IncidentList NONE = new IncidentList(List.of(), List.of(), List.of(), WatchedTime.NEVER);

    /** An incident, and the force releases of its keys while it was open, the oldest first. */
    public record Row(IncidentRecord incident, List<ExplainedRelease> releases) {}

    /** Returns what is open, or has reached this instant of the local monotonic clock or a later one. */
    public IncidentList since(long nanos) {
        return new IncidentList(
                incidents.stream()
                        .filter(row -> row.incident().state().isOpen()
                                || row.incident().knownNanos() >= nanos)
                        .toList(),
                warnings.stream()
                        .filter(warning -> warning.untilNanos().orElseThrow() >= nanos)
                        .toList(),
                releases.stream().filter(release -> release.atNanos() >= nanos).toList(),
                watched);
    }
}
