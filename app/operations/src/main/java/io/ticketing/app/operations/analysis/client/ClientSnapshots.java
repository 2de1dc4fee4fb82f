package io.ticketing.app.operations.analysis.client;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Creates the immutable descriptions of the clients in one snapshot. Each client is described by the first request that
 * is passed to {@link #of} for it.
 */
public final class ClientSnapshots {
    private final Map<Client, Set<Long>> owners = new HashMap<>();
    private final Map<Client, ClientSnapshot> named = new HashMap<>();

    /**
     * Records an owner id that this client uses, so that its different ids can be counted. Record all ids before the
     * first call of {@link #of}.
     */
    public void count(Client client, long owner) {
        owners.computeIfAbsent(client, _ -> new HashSet<>()).add(owner);
    }

    /** Returns the client's description, which is the same for all its requests. */
    public ClientSnapshot of(Client client, long owner, long connection, String address) {
        return named.computeIfAbsent(client, _ -> {
            // An inherited holder has no address if the log has stored its grant without the client.
            String own = address.isEmpty() ? client.address() : address;
            return new ClientSnapshot(
                    client.number(),
                    own,
                    connection,
                    owner,
                    owners.getOrDefault(client, Set.of()).size(),
                    client.subject(owner, connection, own));
        });
    }
}
