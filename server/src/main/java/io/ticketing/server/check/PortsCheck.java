package io.ticketing.server.check;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.net.BindProblem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/** Checks that each port is available by binding it briefly. */
public final class PortsCheck {
    private final ServerConfig config;

    public PortsCheck(ServerConfig config) {
        this.config = config;
    }

    private record Port(String what, HostPort address, String option) {}

    List<StartFinding> check() {
        List<Port> all = clientAndObserverPorts();
        config.metrics()
                .ifPresent(
                        at -> all.add(new Port("the metrics port", at, ServerSettings.METRICS.flag() + " HOST:PORT")));
        config.cluster()
                .ifPresent(
                        node -> all.add(new Port("the raft port", node.raftListener(), ServerSettings.RAFT_OPTIONS)));
        return all.stream().map(PortsCheck::check).toList();
    }

    /**
     * Checks the client ports and the observer port.
     *
     * @throws IOException with a message for the user if one cannot be opened
     */
    public void requireClientAndObserverPorts() throws IOException {
        for (Port port : clientAndObserverPorts()) {
            bind(port);
        }
    }

    private List<Port> clientAndObserverPorts() {
        List<Port> all = new ArrayList<>();
        for (Listener listener : config.listeners()) {
            String wire = listener.wire().label();
            all.add(new Port("the " + wire + " listener", listener.address(), "--listen " + wire + "=HOST:PORT"));
        }
        config.observer().ifPresent(at -> all.add(new Port("the observer port", at, "--observer HOST:PORT")));
        return all;
    }

    private static StartFinding check(Port port) {
        try {
            bind(port);
            return StartFinding.fine(port.what(), port.address() + " is free");
        } catch (IOException taken) {
            return StartFinding.wrong(port.what(), String.valueOf(taken.getMessage()));
        }
    }

    private static void bind(Port port) throws IOException {
        HostPort address = port.address();
        try (ServerSocket socket = new ServerSocket()) {
            InetSocketAddress local = new InetSocketAddress(address.host(), address.port());
            if (local.isUnresolved()) {
                throw new UnknownHostException(address.host());
            }
            socket.bind(local);
        } catch (IOException taken) {
            throw BindProblem.of(port.what(), address, port.option(), taken);
        }
    }
}
