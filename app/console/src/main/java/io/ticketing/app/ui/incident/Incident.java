package io.ticketing.app.ui.incident;

import io.ticketing.app.archive.EventLine;
import io.ticketing.app.drawing.Ink;
import io.ticketing.app.state.Target;
import io.ticketing.app.ui.overview.ActivityCharts;
import io.ticketing.app.ui.overview.Finding;
import io.ticketing.app.ui.overview.Situation;
import io.ticketing.protocol.Key;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What the console knew at the click. Immutable.
 *
 * @param events all that were in memory, the oldest first
 * @param colours of the console's theme, as the web writes them
 */
record Incident(Situation situation, List<Finding> findings, List<EventLine> events, Map<Ink, String> colours) {
    /** Those that it is about, the most important first; when it is over, those of the latest alarms and forced releases. */
    List<Key> keys() {
        return Stream.of(
                        findings.stream().flatMap(finding -> finding.keys().stream()),
                        new ActivityCharts(situation)
                                .notes().reversed().stream().flatMap(note -> note.key().stream()),
                        situation.insight().blockers().worst().stream()
                                .map(blocker -> blocker.keys().getFirst().key()))
                .flatMap(Function.identity())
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
