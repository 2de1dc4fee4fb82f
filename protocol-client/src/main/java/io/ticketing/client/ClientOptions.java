package io.ticketing.client;

import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * How a client reaches its service, and how long it waits.
 *
 * @param addresses the server, or all nodes of the cluster; at least one
 * @param identity the cluster's fingerprint on wire 0.4; empty for a server in single mode, which has one of its own
 * @param tls whether it speaks TLS, and whom it trusts
 * @param wire the only one it speaks; empty for the one that the server speaks
 * @param retry whether a request whose connection was lost is sent again inside its time
 * @param connectPatience how long a request waits for a usable connection at least, whatever its own wait
 * @param releasePatience how long a release is tried; the time starts anew when its reply is lost for the first time
 * @param replyGrace how long after its wait an acquire without a reply becomes unknown; for a release, from sending
 * @param handshakeTimeout for connecting and for the handshake, each
 * @param maxInFlight acquires of this client without an outcome; one more is refused, but never a release
 * @param onConnection told each change of the connection, on the session's thread; must return at once.
 *     {@code Locks} gives it a thread of its own
 */
public record ClientOptions(
        List<HostPort> addresses,
        ClientToken clientToken,
        Optional<IdentityFingerprint> identity,
        ClientTls tls,
        Optional<WireVersion> wire,
        boolean retry,
        Duration connectPatience,
        Duration releasePatience,
        Duration replyGrace,
        Duration handshakeTimeout,
        int maxInFlight,
        Consumer<ConnectionState> onConnection) {
    /**
     * Checks what a client cannot do without.
     *
     * @throws IllegalArgumentException if there is no address, or no request may be in flight
     */
    public ClientOptions {
        addresses = List.copyOf(addresses);
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("A client needs an address.");
        }
        if (maxInFlight < 1) {
            throw new IllegalArgumentException(
                    "A client needs at least one request in flight, not " + maxInFlight + ".");
        }
    }

    /** As published clients do it, to one server without authentication. */
    public static ClientOptions to(HostPort address) {
        return new ClientOptions(
                List.of(address),
                ClientToken.NONE,
                Optional.empty(),
                new ClientTls.Off(),
                Optional.empty(),
                true,
                Duration.ofSeconds(2),
                Duration.ofSeconds(5),
                Duration.ofSeconds(5),
                Duration.ofSeconds(10),
                1_024,
                ignored -> {});
    }

    /** Whether this text is, letter for letter, one of the addresses. Source: {@code docs/wire.md}, wire 0.3. */
    boolean lists(String address) {
        return addresses.stream().anyMatch(known -> known.isWrittenAs(address));
    }

    /** The same, to these: all nodes of a cluster, of wire 0.4 in slot order. */
    public ClientOptions withAddresses(List<HostPort> nodes) {
        return changed(draft -> draft.addresses = nodes);
    }

    /** The same with this client token. */
    public ClientOptions withClientToken(ClientToken token) {
        return changed(draft -> draft.clientToken = token);
    }

    /** The same, for the cluster with this fingerprint. */
    public ClientOptions withIdentity(Optional<IdentityFingerprint> fingerprint) {
        return changed(draft -> draft.identity = fingerprint);
    }

    /** The same with this TLS. */
    public ClientOptions withTls(ClientTls choice) {
        return changed(draft -> draft.tls = choice);
    }

    /** The same, speaking this wire alone, or whichever the server speaks. */
    public ClientOptions withWire(Optional<WireVersion> only) {
        return changed(draft -> draft.wire = only);
    }

    /** The same, with this grace period for replies that are due. */
    public ClientOptions withReplyGrace(Duration grace) {
        return changed(draft -> draft.replyGrace = grace);
    }

    /** The same, telling this listener of each change of the connection. */
    public ClientOptions withOnConnection(Consumer<ConnectionState> listener) {
        return changed(draft -> draft.onConnection = listener);
    }

    /** The same, sending nothing a second time. */
    public ClientOptions withoutRetry() {
        return changed(draft -> draft.retry = false);
    }

    private ClientOptions changed(Consumer<Draft> change) {
        Draft draft = new Draft(this);
        change.accept(draft);
        return draft.options();
    }

    /** A copy that can still be changed. */
    private static final class Draft {
        private List<HostPort> addresses;
        private ClientToken clientToken;
        private Optional<IdentityFingerprint> identity;
        private ClientTls tls;
        private Optional<WireVersion> wire;
        private boolean retry;
        private final Duration connectPatience;
        private final Duration releasePatience;
        private Duration replyGrace;
        private final Duration handshakeTimeout;
        private final int maxInFlight;
        private Consumer<ConnectionState> onConnection;

        Draft(ClientOptions of) {
            addresses = of.addresses;
            clientToken = of.clientToken;
            identity = of.identity;
            tls = of.tls;
            wire = of.wire;
            retry = of.retry;
            connectPatience = of.connectPatience;
            releasePatience = of.releasePatience;
            replyGrace = of.replyGrace;
            handshakeTimeout = of.handshakeTimeout;
            maxInFlight = of.maxInFlight;
            onConnection = of.onConnection;
        }

        ClientOptions options() {
            return new ClientOptions(
                    addresses,
                    clientToken,
                    identity,
                    tls,
                    wire,
                    retry,
                    connectPatience,
                    releasePatience,
                    replyGrace,
                    handshakeTimeout,
                    maxInFlight,
                    onConnection);
        }
    }
}
