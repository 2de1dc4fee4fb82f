package io.ticketing.app.drills.faults.clients;

import io.ticketing.server.relay.RelayedConnection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the processes of connections. One lookup runs at a time, for all connections that are still open, so clients that
 * reconnect rapidly cannot build up a backlog. Call its methods with the given lock held.
 */
final class ProcessLookups {
    static final int MAX_BATCH = 256;
    /** The system's table of sockets is read in pieces, so a lookup can miss a socket while others open and close. */
    private static final int MAX_ATTEMPTS = 3;

    private final Object lock;
    private final Machine machine;
    private final ClientDirectory directory;
    private final ExitWatch exits;
    private final Map<TrackedConnection, Integer> failedAttempts = new LinkedHashMap<>();
    private boolean isRunning;

    ProcessLookups(Object lock, Machine machine, ClientDirectory directory, ExitWatch exits) {
        this.lock = lock;
        this.machine = machine;
        this.directory = directory;
        this.exits = exits;
    }

    void add(TrackedConnection connection) {
        failedAttempts.put(connection, 0);
        startNext();
    }

    private void startNext() {
        if (isRunning || failedAttempts.isEmpty()) {
            return;
        }
        isRunning = true;
        List<TrackedConnection> batch = failedAttempts.keySet().stream()
                .sorted(Comparator.comparing(connection -> !connection.hasAcquired))
                .limit(MAX_BATCH)
                .toList();
        machine.identify(batch.stream().map(connection -> connection.relayed).toList(), found -> {
            exits.checkBefore(found.values());
            synchronized (lock) {
                finish(batch, found);
            }
        });
    }

    private void finish(List<TrackedConnection> batch, Map<RelayedConnection, ClientProcess> found) {
        isRunning = false;
        for (TrackedConnection connection : batch) {
            Optional<ClientProcess> process = Optional.ofNullable(found.get(connection.relayed));
            if (process.isPresent() || failedAttempts.merge(connection, 1, Integer::sum) == MAX_ATTEMPTS) {
                settle(connection, process);
            }
        }
        for (TrackedConnection connection : List.copyOf(failedAttempts.keySet())) {
            if (!connection.isOpen()) {
                settle(connection, Optional.empty());
            }
        }
        exits.keepWatching();
        startNext();
    }

    private void settle(TrackedConnection connection, Optional<ClientProcess> process) {
        failedAttempts.remove(connection);
        directory.identified(connection, process, machine.nanos());
    }
}
