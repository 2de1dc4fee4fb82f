package io.ticketing.app.operations.state;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.stream.Stream;

/**
 * A cluster that has just reported that the saved addresses of a server are among its nodes.
 *
 * @param node the node that has answered
 * @param clients the client address of each slot; the saved addresses keep their spelling
 */
public record FoundCluster(Endpoint node, List<HostPort> clients) {
    int slotOf(Endpoint member) {
        return clients.indexOf(member.client());
    }

    /** Returns the addresses for requests, starting with the node that is known to run. */
    public List<HostPort> addressesToTry() {
        return Stream.concat(Stream.of(node.client()), clients.stream())
                .distinct()
                .toList();
    }

    /** Returns the target as it can be observed now: unchanged if one of its own nodes has answered. */
    public Target toObserve(Target saved) {
        return saved.observers().contains(node.observer()) ? saved : saved.withEndpoints(List.of(node));
    }
}
