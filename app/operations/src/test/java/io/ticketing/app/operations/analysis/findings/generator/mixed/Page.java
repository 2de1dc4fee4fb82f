package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.VirtualTime;
import io.ticketing.app.operations.analysis.incidents.Incident;
import io.ticketing.app.operations.analysis.incidents.IncidentFormatter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.protocol.Key;
import java.util.Locale;
import java.util.Optional;

/**
 * One incident of the analysis, as a pager saw it. Times are seconds since the start of the run.
 *
 * @param key one of the incident's keys, or empty for the service
 * @param until when it ended, or infinity if it was open at the end of the run
 */
record Page(Optional<Key> key, double from, double until, String summary) {

    static Page of(Incident incident, long nowNanos) {
        return new Page(
                incident.record().key().filter(_ -> !incident.subject().isEmpty()),
                VirtualTime.secondsAt(nowNanos),
                Double.POSITIVE_INFINITY,
                new IncidentFormatter(NameTable.EMPTY, new ClockMapping(nowNanos, 0)).summary(incident));
    }

    Page endedAt(double second) {
        return new Page(key, from, second, summary);
    }

    boolean isAbout(Application application) {
        return key.filter(application.log.keys()::contains).isPresent();
    }

    String describe() {
        return String.format(Locale.ROOT, "page from %.0f s to %.0f s: %s", from, until, summary);
    }
}
