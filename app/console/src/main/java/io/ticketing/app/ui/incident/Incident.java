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
 * What the console knew at the click. Immutable.
 *
 * @param events all that were in memory, the oldest first
 * @param colours of the console's theme, as the web writes them
 */
record Incident(Situation situation, List<EventLine> events, Map<Ink, String> colours) {
    /** Returns the keys that it is about: those of the findings, the most important first, and then those of the markers. */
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
