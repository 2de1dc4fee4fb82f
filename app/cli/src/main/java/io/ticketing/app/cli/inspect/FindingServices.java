package io.ticketing.app.cli.inspect;

import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import java.util.List;
import java.util.stream.Stream;

/** Looks up the services that a finding concerns, in the table of names. */
public record FindingServices(Finding finding, NameLookup lookup) {
    /** A finding may have 10,000 keys, of which only the most important are looked up or printed. */
    static final int MAX_KEYS = 100;

    /** Returns whom to call: first those who run the clients, and then those who own the keys. */
    Stream<Service> all() {
        return Stream.concat(ofClients(), ofKeys()).distinct();
    }

    /** Returns the first team to call, or an empty string if none is known. */
    public String team() {
        return all().map(Service::team)
                .filter(team -> !team.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Returns whether the finding concerns some teams, but not this one. */
    public boolean isOnlyOfOtherTeams(String team) {
        return !team().isEmpty() && all().noneMatch(service -> service.team().equals(team));
    }

    Stream<Service> ofClients() {
        return addresses().stream().flatMap(address -> lookup.ofAddress(address).stream());
    }

    Stream<Service> ofKeys() {
        return finding.keys().stream().limit(MAX_KEYS).flatMap(key -> lookup.ofKey(key.text()).stream());
    }

    List<String> addresses() {
        return finding.clients().stream()
                .map(ClientSnapshot::address)
                .filter(address -> !address.isEmpty())
                .distinct()
                .toList();
    }
}
