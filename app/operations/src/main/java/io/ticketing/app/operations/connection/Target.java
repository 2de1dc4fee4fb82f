package io.ticketing.app.operations.connection;

import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.client.ClientOptions;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A server or cluster to connect to, with its connection settings.
 *
 * @param name the display name, which defaults to the client addresses
 * @param endpoints the server, or at least one node of the cluster, in the order of their index in the cluster; the
 *     other nodes are discovered from the cluster
 * @param tokens the secrets that the server requires
 * @param tls whether to use TLS, and which certificates to trust
 * @param wire the protocol version to use, or empty to detect it
 * @param safeguards the restrictions that protect the server from mistakes
 * @param tunnel how the server is reached; the endpoints are the addresses as the far end of the tunnel sees them
 * @param identity the cluster's fingerprint, or empty to use the one from the environment
 */
public record Target(
        String name,
        List<Endpoint> endpoints,
        Tokens tokens,
        ClientTls tls,
        Optional<WireVersion> wire,
        Safeguards safeguards,
        Tunnel tunnel,
        Optional<IdentityFingerprint> identity) {
    /**
     * Validates the endpoints.
     *
     * @throws IllegalArgumentException if there is no endpoint
     */
    public Target {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("A target needs an endpoint.");
        }
    }

    /** Creates a target that is reached directly. */
    public Target(
            String name,
            List<Endpoint> endpoints,
            Tokens tokens,
            ClientTls tls,
            Optional<WireVersion> wire,
            Safeguards safeguards) {
        this(name, endpoints, tokens, tls, wire, safeguards, Tunnel.NONE, Optional.empty());
    }

    /** Creates settings that are neither read-only nor marked as production, and that detect the protocol version. */
    public Target(String name, List<Endpoint> endpoints, Tokens tokens, ClientTls tls) {
        this(name, endpoints, tokens, tls, Optional.empty(), Safeguards.NONE);
    }

    /** Creates a target without TLS. */
    public Target(String name, List<Endpoint> endpoints, Tokens tokens) {
        this(name, endpoints, tokens, new ClientTls.Off());
    }

    /** Creates a target for a single server without TLS. */
    public Target(String name, HostPort client, HostPort observer, Tokens tokens) {
        this(name, List.of(new Endpoint(client, observer)), tokens);
    }

    /** Creates a target for a single server without TLS or tokens. */
    public Target(String name, HostPort client, HostPort observer) {
        this(name, client, observer, Tokens.NONE);
    }

    public Target with(Tokens others) {
        return new Target(name, endpoints, others, tls, wire, safeguards, tunnel, identity);
    }

    public Target with(ClientTls choice) {
        return new Target(name, endpoints, tokens, choice, wire, safeguards, tunnel, identity);
    }

    /** Returns a copy that uses only this protocol version, or detects the version if the argument is empty. */
    public Target with(Optional<WireVersion> only) {
        return new Target(name, endpoints, tokens, tls, only, safeguards, tunnel, identity);
    }

    public Target with(Safeguards other) {
        return new Target(name, endpoints, tokens, tls, wire, other, tunnel, identity);
    }

    public Target with(Tunnel other) {
        return new Target(name, endpoints, tokens, tls, wire, safeguards, other, identity);
    }

    public Target withEndpoints(List<Endpoint> others) {
        return new Target(name, others, tokens, tls, wire, safeguards, tunnel, identity);
    }

    /** Returns a copy with another fingerprint. */
    public Target withIdentity(Optional<IdentityFingerprint> other) {
        return new Target(name, endpoints, tokens, tls, wire, safeguards, tunnel, other);
    }

    /** Returns this server's own fingerprint, or else the one from the environment. */
    public Optional<IdentityFingerprint> identityOr(Optional<IdentityFingerprint> ofEnvironment) {
        return identity.or(() -> ofEnvironment);
    }

    /**
     * Returns the text under which settings and tokens of this server are stored: its client addresses, followed by its
     * tunnel if it has one.
     */
    public String id() {
        return TunnelIdentity.qualify(clientText(), tunnel);
    }

    /** Returns whether both have the same endpoints behind the same tunnel, whatever their names and other settings. */
    public boolean isSameServerAs(Target other) {
        return endpoints.equals(other.endpoints) && tunnel.equals(other.tunnel);
    }

    /** Returns a copy with another name. */
    public Target named(String other) {
        return new Target(other, endpoints, tokens, tls, wire, safeguards, tunnel, identity);
    }

    /** Returns a copy that takes its observer addresses from {@code other}, for each client address that both have. */
    public Target observedAs(Target other) {
        List<Endpoint> looked = endpoints.stream()
                .map(endpoint -> other.endpoints.stream()
                        .filter(named -> named.client().equals(endpoint.client()))
                        .findFirst()
                        .orElse(endpoint))
                .toList();
        return new Target(name, looked, tokens, tls, wire, safeguards, tunnel, identity);
    }

    /** Returns the options for a client of this target. */
    public ClientOptions clientOptions() {
        return ClientOptions.to(client())
                .withAddresses(clients())
                .withClientToken(tokens.client())
                .withTls(tls)
                .withIdentity(identity)
                .withWire(wire);
    }

    /**
     * Returns the options for an observer connection to one node. The connection identifies itself to the node as
     * {@code program}.
     */
    public ObserverOptions observerOptions(HostPort node, String program) {
        return ObserverOptions.to(node, program)
                .withObserverToken(tokens.observer())
                .withTls(tls);
    }

    /**
     * Returns whether TLS is used without verifying the server's certificate, so that anyone could impersonate the
     * server.
     */
    public boolean isInsecure() {
        return tls instanceof ClientTls.Insecure;
    }

    /**
     * Returns the settings for the server at this client address. They use the default observer port and are named
     * after the address.
     */
    public static Target at(HostPort client) {
        return new Target(client.toString(), List.of(Endpoint.at(client)), Tokens.NONE);
    }

    /** Returns the first of {@link #clients()}. */
    public HostPort client() {
        return endpoints.getFirst().client();
    }

    /** Returns the first of {@link #observers()}. */
    public HostPort observer() {
        return endpoints.getFirst().observer();
    }

    /** Returns the client address of each configured node, in order. */
    public List<HostPort> clients() {
        return endpoints.stream().map(Endpoint::client).toList();
    }

    /** Returns the observer address of each configured node, in order. */
    public List<HostPort> observers() {
        return endpoints.stream().map(Endpoint::observer).toList();
    }

    /** Returns the client addresses, separated by commas. */
    public String clientText() {
        return written(endpoints.stream().map(Endpoint::client));
    }

    /** Returns the observer addresses, separated by commas. */
    public String observerText() {
        return written(endpoints.stream().map(Endpoint::observer));
    }

    private static String written(Stream<HostPort> addresses) {
        return addresses.map(HostPort::toString).collect(Collectors.joining(", "));
    }
}
