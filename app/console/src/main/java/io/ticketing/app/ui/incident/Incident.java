package io.ticketing.app.ui.incident;

import io.ticketing.app.archive.EventLine;
import io.ticketing.app.drawing.Ink;
import io.ticketing.app.state.Target;
import io.ticketing.app.ui.overview.ActivityCharts;
import io.ticketing.app.ui.overview.Situation;
import io.ticketing.protocol.Key;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An immutable snapshot of what the console knew when the user chose to save an incident.
 *
 * @param events all events that were in memory, oldest first
 * @param colours the colors of the console's theme in CSS notation
 */
record Incident(Situation situation, List<EventLine> events, Map<Ink, String> colours) {
    /**
     * Returns the keys involved: those of the findings, most important first, followed by those of the chart markers.
     */
    List<Key> keys() {
        return Stream.concat(
                        situation.allFindings().stream().flatMap(finding -> finding.keys().stream()),
                        new ActivityCharts(situation)
                                .notes().reversed().stream().flatMap(note -> note.key().stream()))
                .distinct()
                .toList();
    }

    Target server() {
        return situation.state().target().orElseThrow();
    }

    Instant moment() {
        return Instant.ofEpochMilli(situation.now().nowWallMillis());
    }
}
