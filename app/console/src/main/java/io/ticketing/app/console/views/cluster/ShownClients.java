package io.ticketing.app.console.views.cluster;

import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import java.util.Comparator;
import java.util.List;

/**
 * The clients of the user's application that get a lane and fault buttons.
 *
 * @param clients the chosen clients, in the order in which they appeared
 * @param hidden the number of connected clients for which there is no space
 */
record ShownClients(ClientActivity activity, List<Client> clients, int hidden) {
    static final ShownClients NONE = new ShownClients(ClientActivity.NONE, List.of(), 0);
    static final int MAX_CLIENTS = 8;

    /**
     * Chooses the connected clients, and those that did something since this instant. If there are too many, clients
     * with a fault that can be undone come first, then the connected ones, and then the oldest, so that rows stay put.
     */
    static ShownClients of(ClientActivity activity, long sinceNanos) {
        List<Client> chosen = activity.clients().stream()
                .filter(client -> client.connected() || hasOpenFault(activity, client) || wasActive(client, sinceNanos))
                .sorted(Comparator.comparing((Client client) -> !hasOpenFault(activity, client))
                        .thenComparing(client -> !client.connected()))
                .limit(MAX_CLIENTS)
                .sorted(Comparator.comparingInt(Client::id))
                .toList();
        return new ShownClients(activity, chosen, connected(activity.clients()) - connected(chosen));
    }

    private static int connected(List<Client> clients) {
        return (int) clients.stream().filter(Client::connected).count();
    }

    private static boolean hasOpenFault(ClientActivity activity, Client client) {
        return activity.faultsOf(client.id()).stream().anyMatch(ClientFaultRow::isOpen);
    }

    private static boolean wasActive(Client client, long sinceNanos) {
        if (client.waits().isEmpty()) {
            return false;
        }
        ClientActivity.Wait last = client.waits().getLast();
        return last.endNanos().orElse(last.startNanos()) - sinceNanos >= 0;
    }
}
