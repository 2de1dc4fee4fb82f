package io.ticketing.app.cli.inspect;

import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.Occurrence;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NamedFields;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.observer.ClientAddress;
import io.ticketing.protocol.Key;
import java.net.URI;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Gives a finding the fields that commands print as JSON.
 *
 * @param at converts the finding's instants to times of day
 */
public record FindingJson(NameLookup lookup, ClockMapping at) {
    /** Returns the fields in their order, in a map to which the caller may add more. */
    public Map<String, Object> of(Finding finding) {
        FindingFormatter formatter = new FindingFormatter(lookup, at);
        FindingServices services = new FindingServices(finding, lookup);
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("kind", finding.kind().id());
        object.put("severity", finding.severity().id());
        object.put("subject", finding.subject());
        object.put(
                "clients",
                finding.clients().stream()
                        .map(ClientSnapshot::host)
                        .map(ClientAddress::withoutName)
                        .distinct()
                        .toList());
        object.put(
                "addresses",
                services.addresses().stream().map(ClientAddress::withoutName).toList());
        object.put("since", time(finding.sinceNanos()));
        finding.pausedNanos().ifPresent(nanos -> object.put("pausedSince", time(nanos)));
        finding.untilNanos().ifPresent(nanos -> object.put("until", time(nanos)));
        object.put("summary", formatter.summary(finding));
        object.put("advice", formatter.advice(finding));
        object.put("evidence", finding.evidence());
        object.put(
                "keys",
                finding.keys().stream()
                        .limit(FindingServices.MAX_KEYS)
                        .map(Key::text)
                        .toList());
        if (!lookup.isEmpty()) {
            putService(object, "keys", services.ofKeys().findFirst());
            putService(object, "clients", services.ofClients().findFirst());
        }
        object.put(
                "tokenNames",
                services.addresses().stream()
                        .map(ClientAddress::tokenName)
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .toList());
        object.put("earlier", finding.earlier().stream().map(this::toJson).toList());
        return object;
    }

    private Map<String, Object> toJson(Occurrence occurrence) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("since", time(occurrence.sinceNanos()));
        object.put("until", time(occurrence.untilNanos()));
        object.put("subject", occurrence.subject());
        object.put("keys", occurrence.keys().stream().map(Key::text).toList());
        return object;
    }

    /**
     * Adds JSON fields for the application that a key or client belongs to, such as its name and team. The fields are
     * named as {@link NamedFields} names them in tables.
     */
    private static void putService(Map<String, Object> object, String field, Optional<Service> service) {
        object.put(field + "Service", service.map(Service::name).orElse(""));
        object.put(field + "Team", service.map(Service::team).orElse(""));
        object.put(field + "Contact", service.map(Service::contact).orElse(""));
        object.put(
                field + "Runbook",
                service.flatMap(Service::runbookLink).map(URI::toString).orElse(""));
    }

    private String time(long nanos) {
        return Instant.ofEpochMilli(at.wallMillisAt(nanos)).toString();
    }
}
