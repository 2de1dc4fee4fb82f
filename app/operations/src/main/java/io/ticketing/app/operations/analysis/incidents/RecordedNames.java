package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.settings.names.ForwardingNames;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the hosts of an incident by the present table, or else as its monitor did at the time. This class is thread-safe. */
public record RecordedNames(NameLookup shown, IncidentRecord incident) implements ForwardingNames {

    @Override
    public Optional<Service> ofAddress(String address) {
        // Sentences show a service's name as it is, and anybody's monitor may have written this one.
        return shown.ofAddress(address)
                .or(() -> Stream.concat(incident.culprits().stream(), incident.sufferers().stream())
                        .filter(named -> !named.getService().isEmpty())
                        .filter(named ->
                                List.of(address, ClientId.hostOf(address)).contains(named.getHost()))
                        .findFirst()
                        .map(named -> new Service(KeyText.escaped(named.getService()), named.getTeam(), "", "")));
    }

    @Override
    public boolean isEmpty() {
        return false;
    }
}
