package io.ticketing.app.operations.analysis.client;

import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ClientAddress;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says which addresses belong to a host, a service or the name of a token. Instances are immutable.
 *
 * <p>A token that is named like a service belongs to that service, so one name never means two clients.
 */
public record ClientScope(Subject.OfClient client, NameTable names) {
    /** Returns whether a {@code host:port} belongs to the client. An unknown address is empty, and never does. */
    public boolean includes(String address) {
        return includesHost(ClientId.hostOf(address));
    }

    /** Does the same for a {@linkplain ClientId#hostOf host}. */
    public boolean includesHost(String host) {
        return !host.isEmpty()
                && switch (client) {
                    case Subject.OfAddress one -> one.includesHost(host);
                    case Subject.OfName(String name) -> namesOf(host, names).anyMatch(name::equalsIgnoreCase);
                };
    }

    /** Returns the names to which a host belongs: that of its service, and then that of its token. */
    public static Stream<String> namesOf(String host, NameLookup names) {
        String token = ClientAddress.tokenName(host);
        Optional<String> service = names.ofAddress(host).map(Service::name);
        boolean addsNothing =
                token.isEmpty() || service.filter(token::equalsIgnoreCase).isPresent();
        return addsNothing ? service.stream() : Stream.concat(service.stream(), Stream.of(token));
    }

    /** Returns whether the client is a service of the table. */
    public boolean isService() {
        return rows().findAny().isPresent();
    }

    /** Returns whether the table gives addresses for the client. Without them, a name matches only tokens. */
    public boolean hasAddresses() {
        return rows().anyMatch(row -> !row.addresses().isEmpty());
    }

    private Stream<NameRow> rows() {
        return client instanceof Subject.OfName(String name)
                ? names.rows().stream().filter(row -> row.service().name().equalsIgnoreCase(name))
                : Stream.empty();
    }
}
