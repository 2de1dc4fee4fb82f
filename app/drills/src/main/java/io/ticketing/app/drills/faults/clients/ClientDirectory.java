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
    /** All further processes and connections count as one more client, which has no pid. */
    static final int MAX_CLIENTS = 200;

    private final Map<Long, TrackedConnection> open = new HashMap<>();
    private final List<TrackedClient> clients = new ArrayList<>();
    private final ConnectionSuccession connectionSuccession = new ConnectionSuccession();
    private final ProcessSuccession processSuccession;
    private final ProcessTable processes;

    ClientDirectory(ProcessTable processes) {
        this.processes = processes;
        this.processSuccession = new ProcessSuccession(processes, clients);
    }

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

    void identified(TrackedConnection connection, Optional<ClientProcess> found, long nowNanos) {
        connection.anonymous = found.isEmpty();
        connection.wasBrief = !connection.isOpen();
        found.ifPresent(process -> attach(connection, processes.track(process, nowNanos)));
        nameIfAnonymous(connection);
    }

    /** A process succeeds another one only by acquiring, because it may just have come to release or to probe. */
    private void attach(TrackedConnection connection, TrackedProcess process) {
        connection.process = Optional.of(process);
        connection.closedNanos.ifPresent(process::closedConnection);
        process.nodes.add(connection.relayed.node());
        if (process.client.isPresent()) {
            connection.join(process.client.get());
        } else if (connection.hasAcquired
                || (connection.releasedFor.isEmpty() && !processSuccession.hasVacancyFor(process))) {
            admit(process, connection);
        }
    }

    void acquired(TrackedConnection connection) {
        connection.hasAcquired = true;
        connection.process.filter(process -> process.client.isEmpty()).ifPresent(process -> admit(process, connection));
    }

    private void admit(TrackedProcess process, TrackedConnection connection) {
        TrackedClient client = processSuccession.admit(process).orElseGet(this::add);
        if (client.id() <= MAX_CLIENTS) {
            client.continueWith(process);
        }
        process.client = Optional.of(client);
        process.nodes.forEach(client.tally::connected);
        connection.join(client);
        open.values().stream()
                .filter(other -> other.client.isEmpty() && other.process.equals(connection.process))
                .forEach(other -> other.join(client));
    }

    void served(TrackedConnection connection) {
        connectionSuccession.answered(connection);
        connection.served = true;
        nameIfAnonymous(connection);
    }

    /** Clients also connect to followers, so a connection of an unknown process is a client only once it is served. */
    private void nameIfAnonymous(TrackedConnection connection) {
        if (connection.anonymous && connection.served) {
            if (connection.client.isEmpty()) {
                connection.join(
                        connection.releasedFor.or(connectionSuccession::vacancy).orElseGet(this::add));
            }
            connection
                    .client
                    .filter(client -> client.processes() == 0)
                    .ifPresent(client -> connectionSuccession.used(client, connection));
        }
    }

    private TrackedClient add() {
        if (clients.size() <= MAX_CLIENTS) {
            clients.add(new TrackedClient(clients.size() + 1));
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
        if (client.endedProcess().isPresent()) {
            return client.isLeftOver ? Condition.SUCCEEDED : Condition.ENDED;
        }
        Condition awaited = awaitedBy(client);
        return awaited == Condition.SILENT && connectionSuccession.isSucceeded(client) ? Condition.SUCCEEDED : awaited;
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
