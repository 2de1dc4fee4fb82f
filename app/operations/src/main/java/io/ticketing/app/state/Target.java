package io.ticketing.app.state;

import io.ticketing.client.ClientOptions;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A server or a cluster to look at and to talk to.
 *
 * @param name for people; the client addresses when nobody gave one
 * @param endpoints the server, or the nodes that were named, in slot order; at least one. What other nodes there are, the
 *     cluster tells
 * @param tokens what it asks for
 * @param tls whether it is spoken to by TLS, and who is trusted
 * @param wire the only one that is spoken with it; empty for the one that it speaks
 * @param safeguards how careful one has to be with it
 */
public record Target(
        String name,
        List<Endpoint> endpoints,
        Tokens tokens,
        ClientTls tls,
        Optional<WireVersion> wire,
        Safeguards safeguards) {
    /**
     * Checks that there is something to look at.
     *
     * @throws IllegalArgumentException if there is no endpoint
     */
    public Target {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("A target needs an endpoint.");
        }
    }

    /** With the usual safeguards. */
    public Target(String name, List<Endpoint> endpoints, Tokens tokens, ClientTls tls) {
        this(name, endpoints, tokens, tls, Optional.empty(), Safeguards.USUAL);
    }

    /** Without TLS. */
    public Target(String name, List<Endpoint> endpoints, Tokens tokens) {
        this(name, endpoints, tokens, new ClientTls.Off());
    }

    /** One server without TLS. */
    public Target(String name, HostPort client, HostPort observer, Tokens tokens) {
        this(name, List.of(new Endpoint(client, observer)), tokens);
    }

    /** One server that asks for no tokens. */
    public Target(String name, HostPort client, HostPort observer) {
        this(name, client, observer, Tokens.NONE);
    }

    /** The same with these tokens. */
    public Target with(Tokens others) {
        return new Target(name, endpoints, others, tls, wire, safeguards);
    }

    /** The same with this TLS. */
    public Target with(ClientTls choice) {
        return new Target(name, endpoints, tokens, choice, wire, safeguards);
    }

    /** The same on this wire alone, or on whatever it speaks. */
    public Target with(Optional<WireVersion> only) {
        return new Target(name, endpoints, tokens, tls, only, safeguards);
    }

    /** The same with the safeguards. */
    public Target with(Safeguards other) {
        return new Target(name, endpoints, tokens, tls, wire, other);
    }

    /** The same under this name. */
    public Target named(String other) {
        return new Target(other, endpoints, tokens, tls, wire, safeguards);
    }

    /** The same, looked at where the other target has an observer address for one of its client addresses. */
    public Target observedAs(Target other) {
        List<Endpoint> looked = endpoints.stream()
                .map(endpoint -> other.endpoints.stream()
                        .filter(named -> named.client().equals(endpoint.client()))
                        .findFirst()
                        .orElse(endpoint))
                .toList();
        return new Target(name, looked, tokens, tls, wire, safeguards);
    }

    /** How a client reaches it. */
    public ClientOptions clientOptions() {
        return ClientOptions.to(client())
                .withAddresses(clients())
                .withClientToken(tokens.client())
                .withTls(tls)
                .withWire(wire);
    }

    /** How an observer reaches one of its nodes, and what it calls itself there. */
    public ObserverOptions observerOptions(HostPort node, String program) {
        return ObserverOptions.to(node, program)
                .withObserverToken(tokens.observer())
                .withTls(tls);
    }

    /** Whether anybody could pretend to be it. */
    public boolean isInsecure() {
        return tls instanceof ClientTls.Insecure;
    }

    /** A server at this client address, its observer port where convention puts it, named after its address. */
    public static Target at(HostPort client) {
        return new Target(client.toString(), List.of(Endpoint.at(client)), Tokens.NONE);
    }

    /** Where requests go: the first of {@link #clients()}. */
    public HostPort client() {
        return endpoints.getFirst().client();
    }

    /** Where the live state comes from: the first of them. */
    public HostPort observer() {
        return endpoints.getFirst().observer();
    }

    /** The client addresses, in order. */
    public List<HostPort> clients() {
        return endpoints.stream().map(Endpoint::client).toList();
    }

    /** The observer addresses, in order. */
    public List<HostPort> observers() {
        return endpoints.stream().map(Endpoint::observer).toList();
    }

    /** The client addresses as people write them, commas between. */
    public String clientText() {
        return written(endpoints.stream().map(Endpoint::client));
    }

    /** The observer addresses as people write them, commas between. */
    public String observerText() {
        return written(endpoints.stream().map(Endpoint::observer));
    }

    private static String written(Stream<HostPort> addresses) {
        return addresses.map(HostPort::toString).collect(Collectors.joining(", "));
    }
}
