package io.ticketing.app.learn.simulation;

import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;

/**
 * Who and what is in a world from its start, in the order in which they are shown.
 *
 * @param clocks the clocks of those clients that have their own
 */
public record Cast(
        List<String> clients, Map<String, ClientClock> clocks, List<Key> keys, List<ResourceSpec> resources) {
    /** Returns the owner id that this client sends unless it is told to send another. */
    public long ownerOf(String client) {
        return 1_001L + clients.indexOf(client);
    }
}
