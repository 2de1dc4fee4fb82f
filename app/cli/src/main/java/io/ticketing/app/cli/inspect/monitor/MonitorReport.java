package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * What the monitor knows at one moment. Instances are immutable.
 *
 * @param isObserving whether the history has been read, and the server's keys and events are arriving
 * @param records lists those incidents and the last hour's, as of the same moment as the diagnosis. Any thread may ask
 * @param events the events since the history was read
 * @param missedEvents those of that time which the server could not send
 * @param faults what the monitor has lost, each with sentences that give the reason
 */
record MonitorReport(
        ClockMapping at,
        boolean isObserving,
        Diagnosis diagnosis,
        List<ReportedFinding> findings,
        List<ReportedIncident> incidents,
        Supplier<IncidentList> records,
        Collection<PatternCounters.Pattern> patterns,
        long events,
        long missedEvents,
        NameLookup names,
        Map<Fault, String> faults) {}
