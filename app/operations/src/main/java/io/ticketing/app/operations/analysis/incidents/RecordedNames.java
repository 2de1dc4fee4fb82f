package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.ExplainedReleases;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.proto.NamedHost;
import io.ticketing.protocol.KeyText;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the hosts of an incident by the reader's table, or else as its monitor did. This class is thread-safe. */
public record RecordedNames(NameLookup reader, IncidentRecord incident) implements NameLookup {
    /** Adds the names of every open incident to the reader's table. */
    public static NameLookup ofOpen(NameLookup reader, IncidentList list) {
        NameLookup names = reader;
        for (IncidentList.Row row : list.open()) {
            names = new RecordedNames(names, row.incident());
        }
        return names;
    }

    @Override
    public ExplainedReleases releases() {
        return reader.releases();
    }

    @Override
    public Optional<Service> ofAddress(String address) {
        // Sentences show a service's name as it is, and anybody's monitor may have written this one.
        return reader.ofAddress(address)
                .or(() -> Stream.concat(incident.culprits().stream(), incident.sufferers().stream())
                        .filter(named -> !named.getService().isEmpty() && isAt(named, address))
                        .findFirst()
                        .map(named -> new Service(KeyText.escaped(named.getService()), named.getTeam(), "", "")));
    }

    private static boolean isAt(NamedHost named, String address) {
        return named.getHost().equals(address) || named.getHost().equals(ClientId.hostOf(address));
    }

    @Override
    public Optional<Service> ofKey(String key) {
        return reader.ofKey(key);
    }

    @Override
    public Optional<String> hostName(String address) {
        return reader.hostName(address);
    }

    @Override
    public DeclaredKeys declared() {
        return reader.declared();
    }

    @Override
    public boolean isEmpty() {
        return false;
    }

    @Override
    public boolean isOwn(String address) {
        return reader.isOwn(address);
    }

    @Override
    public boolean isForOthers() {
        return reader.isForOthers();
    }
}
