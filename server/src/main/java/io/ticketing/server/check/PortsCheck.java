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
final class PortsCheck {
    private final ServerConfig config;

    PortsCheck(ServerConfig config) {
        this.config = config;
    }

    List<StartFinding> check() {
        List<StartFinding> all = new ArrayList<>();
        for (Listener listener : config.listeners()) {
            String wire = listener.wire().label();
            all.add(check("the " + wire + " listener", listener.address(), "--listen " + wire + "=HOST:PORT"));
        }
        config.observer().ifPresent(at -> all.add(check("the observer port", at, "--observer HOST:PORT")));
        config.metrics()
                .ifPresent(at -> all.add(check("the metrics port", at, ServerSettings.METRICS.flag() + " HOST:PORT")));
        config.cluster()
                .ifPresent(node -> all.add(check("the raft port", node.raftListener(), ServerSettings.RAFT_OPTIONS)));
        return all;
    }

    private static StartFinding check(String what, HostPort address, String option) {
        try (ServerSocket socket = new ServerSocket()) {
            InetSocketAddress local = new InetSocketAddress(address.host(), address.port());
            if (local.isUnresolved()) {
                throw new UnknownHostException(address.host());
            }
            socket.bind(local);
            return StartFinding.fine(what, address + " is free");
        } catch (IOException taken) {
            return StartFinding.wrong(
                    what,
                    String.valueOf(BindProblem.of(what, address, option, taken).getMessage()));
        }
    }
}
