package io.ticketing.app.console.views.cluster;

import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The clients of the user's application that get a lane and a menu of faults.
 *
 * @param byRow the chosen clients. Each keeps its row, so a row stays empty until a new client takes it.
 * @param rows the number of rows, which never shrinks
 * @param hidden the number of connected clients for which there is no space
 */
record ShownClients(ClientActivity activity, SortedMap<Integer, Client> byRow, int rows, int hidden) {
    static final ShownClients NONE = new ShownClients(ClientActivity.NONE, Collections.emptySortedMap(), 0, 0);
    static final int MAX_CLIENTS = 8;

    /**
     * Chooses the clients that are connected or missing, or that did something since this instant. If there are too
     * many, clients with a fault that can be undone come first, then the connected ones, and then the oldest.
     */
    ShownClients next(ClientActivity now, List<Integer> missing, long sinceNanos) {
        List<Client> chosen = now.clients().stream()
                .filter(client -> client.connected()
                        || missing.contains(client.id())
                        || hasOpenFault(now, client)
                        || wasActive(client, sinceNanos))
                .sorted(Comparator.comparing((Client client) -> !hasOpenFault(now, client))
                        .thenComparing(client -> !client.connected()))
                .limit(MAX_CLIENTS)
                .sorted(Comparator.comparingInt(Client::id))
                .toList();
        SortedMap<Integer, Client> placed = place(chosen);
        return new ShownClients(
                now,
                placed,
                placed.isEmpty() ? rows : Math.max(rows, placed.lastKey() + 1),
                connected(now.clients()) - connected(chosen));
    }

    private SortedMap<Integer, Client> place(List<Client> chosen) {
        SortedMap<Integer, Client> placed = new TreeMap<>();
        Deque<Client> newcomers = new ArrayDeque<>();
        for (Client client : chosen) {
            byRow.entrySet().stream()
                    .filter(row -> row.getValue().id() == client.id())
                    .findFirst()
                    .ifPresentOrElse(row -> placed.put(row.getKey(), client), () -> newcomers.add(client));
        }
        for (int row = 0; !newcomers.isEmpty(); row++) {
            placed.computeIfAbsent(row, _ -> newcomers.removeFirst());
        }
        return placed;
    }

    /** Returns whether the fault waits for its event or still lasts. */
    static boolean isOpen(InjectedFault fault) {
        return fault.state() == InjectedFault.State.WAITING || fault.state() == InjectedFault.State.ACTIVE;
    }

    private static int connected(List<Client> clients) {
        return (int) clients.stream().filter(Client::connected).count();
    }

    private static boolean hasOpenFault(ClientActivity activity, Client client) {
        return activity.faultsOf(client.id()).stream().anyMatch(ShownClients::isOpen);
    }

    private static boolean wasActive(Client client, long sinceNanos) {
        if (client.waits().isEmpty()) {
            return false;
        }
        ClientActivity.Wait last = client.waits().getLast();
        return last.endNanos().orElse(last.startNanos()) - sinceNanos >= 0;
    }
}
