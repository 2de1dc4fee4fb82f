package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameLookup;

/** Prints one kind of change, and ignores the other. */
sealed interface MonitorLog permits FindingLog, IncidentLog {
    default void print(FindingChange change, NameLookup names, ClockMapping now) {}

    default void print(Change change, ReportedIncident incident, ClockMapping now) {}
}
