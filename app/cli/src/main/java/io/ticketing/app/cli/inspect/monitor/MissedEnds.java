package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.incidents.Incident;
import io.ticketing.app.operations.analysis.incidents.IncidentCodec;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalEntry;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Finds the pages that an earlier monitor has left open, and whose incidents ended while it was away. */
final class MissedEnds {
    /** A monitor that still runs renews its open entries more often, and ends them itself. */
    private static final long LEFT_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** An incident that is over, and the team that was paged for it. */
    record Page(Incident incident, String team) {}

    private MissedEnds() {}

    /** Returns the pages, the oldest first. The analysis must know the history, as far as there is one. */
    static List<Page> of(Analysis analysis, long nowNanos) {
        // Pages are told apart by their subjects, so the end of a second entry would also end the resumed one.
        Set<String> resumed = analysis.incidents().stream()
                .flatMap(incident -> incident.resumption().page().stream())
                .map(IncidentEntry::getSubject)
                .collect(Collectors.toSet());
        return analysis.journal().of(JournalEntry.KindCase.INCIDENT).values().stream()
                .filter(entry -> !entry.getIncident().getOnlyBuiltIn())
                .filter(entry -> (entry.getIncident().getEndedMillis() == 0
                                || entry.getIncident().getEndUnannounced())
                        && !resumed.contains(entry.getIncident().getSubject()))
                .map(entry -> new IncidentCodec(analysis.journal().clockOf(entry)).decode(entry))
                .filter(told -> !told.state().isOpen() || nowNanos - told.knownNanos() > LEFT_NANOS)
                .map(told -> analysis.incidentRecords().stream()
                        .filter(followed -> followed.id().equals(told.id()))
                        .findFirst()
                        .orElse(told))
                .sorted(Comparator.comparingLong(IncidentRecord::sinceNanos))
                .map(record -> new Page(Incident.ended(record), record.team()))
                .toList();
    }
}
