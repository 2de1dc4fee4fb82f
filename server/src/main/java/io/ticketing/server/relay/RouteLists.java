package io.ticketing.server.relay;

import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.BindAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parses the address lists of {@code ticketing relay}. The lists of each option are paired in order, and an address's
 * position in its list is its node index.
 */
public final class RouteLists {
    private RouteLists() {}

    /**
     * Returns the routes.
     *
     * @param advertise no lists, or one for each list in {@code listen}
     * @throws IllegalArgumentException with a message for the user
     */
    public static List<RelayRoute> parse(List<String> listen, List<String> server, List<String> advertise) {
        if (server.size() != listen.size() || (!advertise.isEmpty() && advertise.size() != listen.size())) {
            throw new IllegalArgumentException(
                    "Each --listen needs one --server. If you use --advertise, each --listen needs one of those too.");
        }
        List<RelayRoute> routes = new ArrayList<>();
        for (int i = 0; i < listen.size(); i++) {
            List<HostPort> ports = AddressText.splitWithHosts(listen.get(i)).stream()
                    .map(text -> BindAddress.read(text, HostPort.DEFAULT))
                    .toList();
            List<HostPort> servers = oneForEach(ports, "--server", server.get(i));
            List<HostPort> advertised =
                    advertise.isEmpty() ? ports : oneForEach(ports, "--advertise", advertise.get(i));
            for (int node = 0; node < ports.size(); node++) {
                routes.add(new RelayRoute(node, ports.get(node), servers.get(node), advertised.get(node)));
            }
        }
        routes.forEach(route -> rejectLoop(route.server(), routes));
        return List.copyOf(routes);
    }

    private static List<HostPort> oneForEach(List<HostPort> ports, String option, String text) {
        List<HostPort> addresses = AddressText.clients(text);
        if (addresses.size() != ports.size()) {
            throw new IllegalArgumentException("The lists of --listen and " + option + " differ in length: "
                    + ports.size() + " and " + addresses.size() + ". Give one address for each node in both.");
        }
        return addresses;
    }

    private static void rejectLoop(HostPort server, List<RelayRoute> routes) {
        for (RelayRoute route : routes) {
            HostPort listen = route.listen();
            boolean isOnThisMachine = BindAddress.isWildcard(listen) && BindAddress.isLoopback(server);
            if (listen.equals(server) || (isOnThisMachine && listen.port() == server.port())) {
                throw new IllegalArgumentException(
                        "The relay would connect to itself at " + server + ". Choose another port for --listen.");
            }
        }
    }

    /** Returns a warning if a route lets other machines reach a server that may rely on being local. */
    public static Optional<String> exposureWarning(List<RelayRoute> routes) {
        return routes.stream()
                .filter(route -> BindAddress.isLoopback(route.server()) && !BindAddress.isLoopback(route.listen()))
                .findFirst()
                .map(route -> "Other machines can reach " + route.server() + " through " + route.listen()
                        + ". Make sure that the server requires a client token.");
    }
}
