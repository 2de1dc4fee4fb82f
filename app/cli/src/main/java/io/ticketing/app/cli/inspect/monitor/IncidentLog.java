package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.observer.ClientAddress;
import io.ticketing.protocol.KeyText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints each change of an incident on one line, as text or as JSON. */
record IncidentLog(Printer out) implements MonitorLog {
    @Override
    public void print(Change change, ReportedIncident reported, ClockMapping now) {
        Instant time = Instant.ofEpochMilli(now.nowWallMillis());
        if (out.isJson()) {
            out.document(Printer.object(
                    "time",
                    time.toString(),
                    "change",
                    change.id(),
                    "subject",
                    reported.subject(),
                    "team",
                    reported.team(),
                    "summary",
                    reported.summary(),
                    "advice",
                    reported.advice(),
                    "since",
                    Instant.ofEpochMilli(now.wallMillisAt(
                                    reported.incident().record().sinceNanos()))
                            .toString(),
                    "lastSeen",
                    Instant.ofEpochMilli(now.wallMillisAt(
                                    reported.incident().record().lastNanos()))
                            .toString(),
                    "failed",
                    reported.incident().record().cost().failed(),
                    "cause",
                    reported.cause(),
                    "critical",
                    reported.incident().isCritical(),
                    "culprits",
                    reported.incident().culprits().stream()
                            .map(ClientAddress::withoutName)
                            .toList(),
                    "culpritTeams",
                    reported.culpritTeams(),
                    "link",
                    reported.link()));
        } else {
            out.line(Stream.of(
                            time.truncatedTo(ChronoUnit.SECONDS).toString(),
                            change.id(),
                            reported.hasBecomeCritical() ? "CRITICAL" : "",
                            KeyText.escaped(reported.subject()),
                            reported.team().isEmpty() ? "" : "(" + KeyText.escaped(reported.team()) + ")",
                            "-",
                            reported.summary(),
                            reported.advice(),
                            reported.link())
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining(" ")));
        }
    }
}
