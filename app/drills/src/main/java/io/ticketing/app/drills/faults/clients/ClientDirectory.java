package io.ticketing.app.drills.faults.clients;

import io.ticketing.app.drills.faults.clients.ClientExperience.Condition;
import io.ticketing.server.relay.RelayedConnection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Groups the open connections into clients. The lock of {@link ClientTraffic} guards it. */
final class ClientDirectory {
    /** All further processes and connections count as one more client, which cannot be paused. */
    static final int MAX_CLIENTS = 200;

    private final Map<Long, TrackedConnection> open = new HashMap<>();
    private final Map<Long, TrackedClient> byPid = new HashMap<>();
    private final List<TrackedClient> clients = new ArrayList<>();
    private Optional<TrackedClient> shortLived = Optional.empty();

    TrackedConnection open(RelayedConnection relayed, long atNanos) {
        TrackedConnection connection = new TrackedConnection(relayed, atNanos);
        open.put(relayed.id(), connection);
        return connection;
    }

    Optional<TrackedConnection> find(RelayedConnection relayed) {
        return Optional.ofNullable(open.get(relayed.id()));
    }

    Optional<TrackedConnection> close(RelayedConnection relayed) {
        return Optional.ofNullable(open.remove(relayed.id()));
    }

    boolean isOpen(TrackedConnection connection) {
        return open.containsKey(connection.relayed.id());
    }

    void identified(TrackedConnection connection, Optional<ClientProcess> process) {
        connection.anonymous = process.isEmpty();
        process.map(this::clientOf).ifPresent(connection::join);
        nameIfAnonymous(connection);
    }

    void served(TrackedConnection connection) {
        connection.served = true;
        nameIfAnonymous(connection);
    }

    /** Clients also connect to followers, so a connection of an unknown process is a client only once it is served. */
    private void nameIfAnonymous(TrackedConnection connection) {
        if (connection.anonymous && connection.served && connection.client.isEmpty()) {
            connection.join(isOpen(connection) ? add(Optional.empty()) : shortLivedClient());
        }
    }

    /** Connections that closed before their process was found share one client, since one process can open thousands. */
    private TrackedClient shortLivedClient() {
        TrackedClient client = shortLived.orElseGet(() -> add(Optional.empty()));
        shortLived = Optional.of(client);
        return client;
    }

    private TrackedClient clientOf(ClientProcess process) {
        TrackedClient known = byPid.get(process.pid());
        return known != null ? known : add(Optional.of(process));
    }

    private TrackedClient add(Optional<ClientProcess> process) {
        if (clients.size() <= MAX_CLIENTS) {
            Optional<ClientProcess> own = process.filter(_ -> clients.size() < MAX_CLIENTS);
            TrackedClient added = new TrackedClient(clients.size() + 1, own);
            clients.add(added);
            own.ifPresent(found -> byPid.put(found.pid(), added));
        }
        return clients.getLast();
    }

    List<TrackedClient> clients() {
        return clients;
    }

    Collection<TrackedConnection> connections() {
        return open.values();
    }

    List<TrackedConnection> connectionsOf(int client) {
        return open.values().stream()
                .filter(connection -> connection.belongsTo(client))
                .toList();
    }

    Condition conditionOf(TrackedClient client) {
        return client.hasEnded ? Condition.ENDED : awaitedBy(client);
    }

    private Condition awaitedBy(TrackedClient client) {
        Predicate<OpenRequest> isOwn = request -> request.asker().belongsTo(client.id());
        if (open.values().stream().flatMap(each -> each.replies.lost().stream()).anyMatch(isOwn)) {
            return Condition.AWAITS_LOST_REPLY;
        }
        return open.values().stream().flatMap(each -> each.replies.pending()).anyMatch(isOwn)
                ? Condition.AWAITS_REPLY
                : Condition.SILENT;
    }
}
