package io.ticketing.app.insight.client;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Describes the clients of one snapshot. Each is named after the first request by which it was asked for. */
public final class Parties {
    private final Map<Client, Set<Long>> owners = new HashMap<>();
    private final Map<Client, Party> named = new HashMap<>();

    /** Counts an owner of this client. All owners are counted before the first call of {@link #of}. */
    public void count(Client client, long owner) {
        owners.computeIfAbsent(client, _ -> new HashSet<>()).add(owner);
    }

    /** Returns the same description for every request of this client. */
    public Party of(Client client, long owner, long connection, String address) {
        return named.computeIfAbsent(client, _ -> {
            // A new leader knows no address of a holder that it inherited, or guesses that of a forked twin on another
            // host.
            String own = Subject.hostOf(address).host().equals(client.host()) ? address : client.address();
            return new Party(
                    client.number(),
                    own,
                    connection,
                    owner,
                    owners.getOrDefault(client, Set.of()).size(),
                    client.subject(owner, connection, own));
        });
    }
}
