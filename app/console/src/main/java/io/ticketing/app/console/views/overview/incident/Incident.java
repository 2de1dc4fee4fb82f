package io.ticketing.app.console.views.overview.incident;

import io.ticketing.app.console.views.actions.audit.AuditRow;
import io.ticketing.app.console.views.overview.ActivityCharts;
import io.ticketing.app.console.views.overview.OverviewSnapshot;
import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.action.audit.AuditLine;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.replay.RecordingCoverage;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An immutable snapshot of what the console knew when the user chose to save an incident report.
 *
 * @param events all events that were in memory, oldest first
 * @param colours the colors of the console's theme in CSS notation
 */
record Incident(OverviewSnapshot snapshot, List<EventLine> events, Map<ThemeColour, String> colours) {
    /**
     * Returns the keys involved: those of the findings, most important first, followed by those of the chart markers.
     */
    List<Key> keys() {
        return Stream.concat(
                        snapshot.allFindings().stream().flatMap(finding -> finding.keys().stream()),
                        new ActivityCharts(snapshot).notes().reversed().stream().flatMap(note -> note.key().stream()))
                .distinct()
                .toList();
    }

    Target server() {
        return snapshot.state().target().orElseThrow();
    }

    /** Returns the period that the findings and charts tell of. */
    RecordingCoverage.Period period() {
        ClockMapping now = snapshot.now();
        DiagnosisScope scope = snapshot.diagnosis().scope();
        return new RecordingCoverage.Period(now.wallMillisAt(scope.fromNanos()), now.wallMillisAt(scope.toNanos()));
    }

    Instant moment() {
        return Instant.ofEpochMilli(snapshot.now().nowWallMillis());
    }

    /** Returns what was done from this machine on this server from an hour before the incident until the given time, newest first. */
    List<AuditRow> actionsIn(AuditFile file, Instant until) throws IOException {
        return AuditRow.of(file.read().lines()).stream()
                .filter(row -> belongsToIncident(row.asked(), until))
                .toList();
    }

    /**
     * Returns whether an audit line is from the last hour and about this server. The page is shared with other people,
     * who must not learn what was done on other servers.
     */
    private boolean belongsToIncident(AuditLine line, Instant until) {
        try {
            Instant time = Instant.parse(line.time()).truncatedTo(ChronoUnit.SECONDS);
            return !time.isAfter(until) && time.isAfter(moment().minus(1, ChronoUnit.HOURS)) && belongsToServer(line);
        } catch (DateTimeException editedByHand) {
            return false;
        }
    }

    /**
     * Returns whether an audit line is about this server. It compares the node's address or, for a request that was
     * made while disconnected and so has no node, the name of the saved server.
     */
    private boolean belongsToServer(AuditLine line) {
        return line.node().isEmpty()
                ? line.profile().equals(server().name())
                : Stream.concat(server().clients().stream(), snapshot.state().clientAddresses().stream())
                        .anyMatch(node -> node.toString().equals(line.node()));
    }
}
