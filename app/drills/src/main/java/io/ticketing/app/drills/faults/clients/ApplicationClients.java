package io.ticketing.app.drills.faults.clients;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.relay.Relay;
import io.ticketing.server.relay.RelayListener;
import io.ticketing.server.relay.RelayOptions;
import io.ticketing.server.relay.RelayRoute;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A relay in front of a local cluster, through which an application's clients connect. It records what each client does,
 * and injects faults into single clients. This class is thread-safe.
 */
public final class ApplicationClients implements AutoCloseable {
    private final Relay relay;
    private final PausePermission permission;
    private final LocalMachine machine;
    private final ClientTraffic traffic;
    private final List<HostPort> addresses;

    private ApplicationClients(List<RelayRoute> routes, ClusterPlan cluster, Optional<RelayListener> other)
            throws IOException {
        relay = new Relay(System::nanoTime);
        permission = new PausePermission();
        machine = new LocalMachine(relay, permission);
        traffic = new ClientTraffic(machine);
        RelayOptions options =
                new RelayOptions(routes, Optional.empty(), cluster.tls(), RelayOptions.DEFAULT_MAX_CONNECTIONS);
        RelayListener listener = other.<RelayListener>map(second -> new ListenerPair(traffic, second))
                .orElse(traffic);
        try {
            addresses = relay.open(options, listener, traffic).stream()
                    .map(RelayRoute::listen)
                    .toList();
        } catch (IOException cannot) {
            close();
            throw cannot;
        }
    }

    /**
     * Opens a free loopback port for each node, without TLS. The relay connects to the cluster's client addresses, so a
     * cut between a node and its clients also affects the application.
     *
     * @throws IOException with a message for the user, if a port cannot be opened
     */
    public static ApplicationClients open(ClusterPlan cluster) throws IOException {
        return open(cluster, Optional.empty());
    }

    /** Is the same as {@link #open(ClusterPlan)}, and also reports the traffic to this listener. */
    public static ApplicationClients open(ClusterPlan cluster, RelayListener listener) throws IOException {
        return open(cluster, Optional.of(listener));
    }

    private static ApplicationClients open(ClusterPlan cluster, Optional<RelayListener> other) throws IOException {
        return new ApplicationClients(
                cluster.slots()
                        .mapToObj(slot ->
                                new RelayRoute(slot, cluster.client(slot).withPort(0), cluster.client(slot)))
                        .toList(),
                cluster,
                other);
    }

    /** Returns the addresses for the application, in the order of the nodes. */
    public List<HostPort> addresses() {
        return addresses;
    }

    /** Allows faults to pause the drill's own command and the processes that descend from it. */
    public void allowPausing(ProcessHandle command) {
        permission.allowWithDescendants(command);
    }

    /** Injects a fault into a client that the user has chosen, which permits pausing its process. Returns the fault's id. */
    public int injectChosen(ClientFault fault, int client) {
        if (fault == ClientFault.PAUSE) {
            traffic.processOf(client)
                    .flatMap(process -> ProcessHandle.of(process.pid()))
                    .ifPresent(permission::allow);
        }
        return traffic.inject(FaultOrder.of(fault, client));
    }

    public ClientControl control() {
        return traffic;
    }

    /** Returns what has happened so far. It also works after {@link #close}. */
    public ClientActivity activity() {
        return traffic.activity();
    }

    /** Withdraws the faults that still wait, resumes all paused processes, and closes the relay. */
    @Override
    public void close() {
        traffic.undoAll();
        relay.close();
        machine.close();
    }
}
