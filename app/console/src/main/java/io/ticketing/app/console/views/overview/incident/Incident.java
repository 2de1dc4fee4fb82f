package io.ticketing.app.console.views.overview.incident;

import io.ticketing.app.console.views.overview.ActivityCharts;
import io.ticketing.app.console.views.overview.OverviewSnapshot;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.archive.EventLine;
import io.ticketing.app.operations.recording.replay.RecordingCoverage;
import io.ticketing.protocol.Key;
import java.time.Instant;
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
}
