package io.ticketing.server.config;

import static io.ticketing.server.auth.TokenDirectory.MIN_TOKEN_BYTES;
import static io.ticketing.server.config.BindAddress.isLoopback;
import static io.ticketing.server.config.ServerSettings.BIND;
import static io.ticketing.server.config.ServerSettings.LISTEN;
import static io.ticketing.server.config.ServerSettings.METRICS;
import static io.ticketing.server.config.ServerSettings.OBSERVER;
import static io.ticketing.server.config.ServerSettings.PEERS;
import static io.ticketing.server.config.ServerSettings.PORT;
import static io.ticketing.server.config.ServerSettings.SELF;

import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.secret.SecretName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the addresses that a server listens on, and checks that no client or observer port is open to other machines
 * without a secret access token.
 */
final class PortsReader {
    private final ConfigCheck check;
    private final Optional<ClusterConfig> cluster;
    private final List<SourcedValue<Listener>> listeners;
    private final Optional<SourcedValue<Listener>> ofEnvironment;

    PortsReader(ConfigCheck check, Optional<ClusterConfig> cluster) {
        this.check = check;
        this.cluster = cluster;
        ofEnvironment = ofEnvironment().filter(_ -> check.values().origin(LISTEN) != SourcedValue.Origin.FLAG);
        listeners = new ArrayList<>(ofEnvironment.map(List::of).orElseGet(() -> check.all(LISTEN)));
        if (cluster.isPresent()) {
            addOwnAddresses(cluster.get());
        } else if (listeners.isEmpty() && !check.isSet(LISTEN)) {
            listeners.add(new SourcedValue<>(LISTEN.defaultValue(), "the default", SourcedValue.Origin.DEFAULT));
        }
    }

    /**
     * Builds one listener from {@code socket_bind} and {@code server_port}, the variables that existing 0.3 deployments
     * use. If only one of them is set, the other takes its default.
     */
    private Optional<SourcedValue<Listener>> ofEnvironment() {
        HostPort own =
                cluster.map(node -> node.self().clients().get(WireVersion.V0_3)).orElse(HostPort.DEFAULT);
        HostPort bound = check.find(BIND, host -> BindAddress.read(host, own)).orElse(own);
        HostPort address = check.find(PORT, bound::withPort).orElse(bound);
        return Stream.of(BIND, PORT)
                .filter(check::isSet)
                .map(Setting::variable)
                .reduce((bind, port) -> bind + " and " + port)
                .map(source -> new SourcedValue<>(
                        new Listener(WireVersion.V0_3, address), source, SourcedValue.Origin.ENVIRONMENT));
    }

    /**
     * Adds the default client ports of a cluster node. For each wire protocol version that has no configured listener,
     * the node listens on its own address in the list of peers.
     */
    private void addOwnAddresses(ClusterConfig node) {
        for (SourcedValue<Listener> named : listeners) {
            WireVersion wire = named.value().wire();
            if (!node.self().clients().containsKey(wire)) {
                check.report(
                        named,
                        "There is no list of peers for wire " + wire.label() + ". Add " + PEERS.flag() + " "
                                + wire.label() + "=..., or remove this listener.");
            }
        }
        for (SourcedValue<PeerList> stated : check.all(PEERS)) {
            PeerList list = stated.value();
            if (listeners.stream().noneMatch(named -> named.value().wire() == list.wire())) {
                listeners.add(
                        stated.with(new Listener(list.wire(), list.addresses().get(node.slot()))));
            }
        }
    }

    /**
     * Validates and returns the client ports. {@code token}, the clients' shared secret, is empty if it could not be
     * read; that problem is reported elsewhere.
     */
    List<Listener> listeners(Optional<ClientToken> token) {
        Set<HostPort> seen = new HashSet<>();
        for (SourcedValue<Listener> listener : listeners) {
            token.ifPresent(known -> checkToken(known, listener));
            HostPort address = listener.value().address();
            if (address.port() != 0 && !seen.add(address)) {
                check.report(listener, "The address " + address + " is listed twice. Give each listener its own port.");
            }
        }
        token.filter(this::asksForNoToken).flatMap(_ -> cluster).ifPresent(this::checkLoopback);
        return listeners.stream().map(SourcedValue::value).toList();
    }

    /**
     * Returns a warning for each listener of the file that the environment has displaced. The container image sets
     * {@code socket_bind}, so the user may not know of that variable.
     */
    List<ConfigProblem> warnings() {
        return ofEnvironment.stream()
                .flatMap(used -> check.values().texts(LISTEN).stream()
                        .filter(inFile -> !isInUse(inFile.value()))
                        .map(inFile -> displaced(inFile, used)))
                .toList();
    }

    private boolean isInUse(String listener) {
        try {
            return listeners.stream().map(SourcedValue::value).anyMatch(Listener.parse(listener)::equals);
        } catch (IllegalArgumentException unreadable) {
            return false;
        }
    }

    private static ConfigProblem displaced(SourcedValue<String> inFile, SourcedValue<Listener> used) {
        return new ConfigProblem(
                inFile.source(),
                "The listener " + inFile.value() + " is ignored, because the environment replaces the file's listeners"
                        + " with " + used.value() + ". To use the file's listeners, set " + used.source()
                        + " to an empty value.");
    }

    private boolean asksForNoToken(ClientToken unnamed) {
        return unnamed.isNone() && !check.isSet(ServerSettings.CLIENT_TOKENS_DIRECTORY);
    }

    private void checkToken(ClientToken token, SourcedValue<Listener> stated) {
        Listener listener = stated.value();
        if (cluster.isEmpty() && asksForNoToken(token) && !isLoopback(listener.address())) {
            check.report(
                    stated,
                    "Without a client token only this machine may connect, but " + listener.address()
                            + " is open to other machines. Listen on 127.0.0.1, or "
                            + howToGive(SecretName.CLIENT_TOKEN));
        }
        if (listener.wire() == WireVersion.V0_4 && !token.isNone() && token.bytes().length < MIN_TOKEN_BYTES) {
            check.report(
                    stated,
                    "Clients of wire 0.4 refuse a client token of less than " + MIN_TOKEN_BYTES
                            + " bytes. Use a longer token.");
        }
    }

    /**
     * Checks that a node without a client token uses only loopback addresses. That includes the raft port, which never
     * asks for a token.
     */
    private void checkLoopback(ClusterConfig node) {
        ClusterNode self = node.self();
        Stream.of(clientPorts(), self.clients().values().stream(), Stream.of(self.raft(), node.raftListener()))
                .flatMap(addresses -> addresses)
                .filter(address -> !isLoopback(address))
                .findFirst()
                .ifPresent(open -> check.report(
                        SELF,
                        "Without a client token a cluster must stay on this machine, but this node's address " + open
                                + " is open to other machines. Use loopback addresses, or "
                                + howToGive(SecretName.CLIENT_TOKEN)));
    }

    Optional<HostPort> observer(Optional<ObserverToken> token) {
        if (!check.isSet(OBSERVER)) {
            return cluster.map(node -> check.values().get(PEERS).addresses().get(node.slot()))
                    .or(() -> clientPorts().findFirst())
                    .map(PortsReader::observerBeside);
        }
        Optional<HostPort> named = check.values().find(OBSERVER).flatMap(address -> address);
        named.ifPresent(address -> checkObserverToken(check, address, token, " or off"));
        return named;
    }

    /**
     * Checks that an observer port without a token is on loopback.
     *
     * @param otherValues the text that follows the suggested loopback address in the message
     */
    static void checkObserverToken(
            ConfigCheck check, HostPort address, Optional<ObserverToken> token, String otherValues) {
        if (!isLoopback(address) && token.filter(ObserverToken::isNone).isPresent()) {
            check.report(
                    OBSERVER,
                    "Without an observer token only this machine may observe, but " + address
                            + " is open to other machines. Use 127.0.0.1:" + address.port() + otherValues + ", or "
                            + howToGive(SecretName.OBSERVER_TOKEN));
        }
    }

    /**
     * Returns the default observer address. It is always on loopback, so that exposing a client port does not expose
     * the observer port.
     */
    static HostPort observerBeside(HostPort client) {
        HostPort local = isLoopback(client) ? client : new HostPort("127.0.0.1", client.port());
        boolean isFree = client.port() == 0 || client.port() + HostPort.OBSERVER_PORT_OFFSET > 65_535;
        return isFree ? local.withPort(0) : local.observerByConvention();
    }

    /**
     * Returns the metrics address. It may be public without authentication, because metrics reveal no keys, tokens,
     * owners or clients.
     */
    Optional<HostPort> metrics(Optional<HostPort> observer) {
        Optional<HostPort> metrics = check.values().get(METRICS);
        metrics.filter(address -> address.port() != 0)
                .filter(address -> metrics.equals(observer) || clientPorts().anyMatch(address::equals))
                .ifPresent(taken -> check.report(
                        METRICS,
                        "The address " + taken
                                + " is already used by another port of this server. Choose a different one."));
        return metrics;
    }

    private Stream<HostPort> clientPorts() {
        return listeners.stream().map(listener -> listener.value().address());
    }

    private static String howToGive(SecretName name) {
        return "set " + name.variable() + " or " + name.fileOption() + ".";
    }
}
