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
 * The addresses, credentials and timeouts of a client. Start with {@link #to} and adjust the result.
 *
 * @param addresses the address of the server, or the addresses of all nodes of the cluster; at least one
 * @param identity the cluster's fingerprint on wire protocol 0.4; empty for a standalone server, which has a fixed
 *     fingerprint
 * @param tls whether to use TLS, and which certificates to trust
 * @param wire the only protocol version to accept, or empty to use whichever the server uses
 * @param retry whether to resend a request that lost its connection, as long as the request has time left
 * @param connectPatience the minimum time that a request waits for a usable connection, even if its own wait is shorter
 * @param releasePatience how long a release is retried before it gets an outcome, even while the client is rejected;
 *     the time restarts when the reply is lost for the first time
 * @param replyGrace how long a reply may be overdue before the outcome is unknown; it counts from the end of an
 *     acquire's wait, or from sending a release
 * @param handshakeTimeout the time limit for connecting, and again for the handshake
 * @param maxInFlight the maximum number of unfinished acquires; further acquires are refused, but releases never are
 * @param onConnection is called on the client's I/O thread for each change of the connection, and must not block.
 *     {@code Locks} calls it on a separate thread instead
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
     * Validates the options.
     *
     * @throws IllegalArgumentException if there is no address, or {@code maxInFlight} is less than 1
     */
    public ClientOptions {
        addresses = List.copyOf(addresses);
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("A client needs at least one address.");
        }
        if (maxInFlight < 1) {
            throw new IllegalArgumentException("maxInFlight must be at least 1, but is " + maxInFlight + ".");
        }
    }

    /**
     * Returns the default options for one server, without authentication or TLS. The values are those of the published
     * Python and Rust clients. Retries are on, {@code connectPatience} is 2 s, {@code releasePatience} and
     * {@code replyGrace} are 5 s, {@code handshakeTimeout} is 10 s, and {@code maxInFlight} is 1,024.
     */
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

    /**
     * Returns a copy with these addresses. For a cluster, the addresses must lead to all nodes. Their order and their
     * spelling do not matter, and one address is enough if all nodes are behind it. The client connects to no other
     * address, unless it has a {@link NodeFinder}.
     */
    public ClientOptions withAddresses(List<HostPort> nodes) {
        return changed(draft -> draft.addresses = nodes);
    }

    /** Returns a copy with this client token. */
    public ClientOptions withClientToken(ClientToken token) {
        return changed(draft -> draft.clientToken = token);
    }

    /** Returns a copy with this identity fingerprint, the value that identifies a cluster in the handshake. */
    public ClientOptions withIdentity(Optional<IdentityFingerprint> fingerprint) {
        return changed(draft -> draft.identity = fingerprint);
    }

    /** Returns a copy with this TLS setting. */
    public ClientOptions withTls(ClientTls choice) {
        return changed(draft -> draft.tls = choice);
    }

    /** Returns a copy that accepts only this protocol version, or either version if the argument is empty. */
    public ClientOptions withWire(Optional<WireVersion> only) {
        return changed(draft -> draft.wire = only);
    }

    /** Returns a copy in which a reply may be overdue for this long before the outcome counts as unknown. */
    public ClientOptions withReplyGrace(Duration grace) {
        return changed(draft -> draft.replyGrace = grace);
    }

    /** Returns a copy that reports each change of the connection to this listener. */
    public ClientOptions withOnConnection(Consumer<ConnectionState> listener) {
        return changed(draft -> draft.onConnection = listener);
    }

    /** Returns a copy that never resends a request. */
    public ClientOptions withoutRetry() {
        return changed(draft -> draft.retry = false);
    }

    private ClientOptions changed(Consumer<Draft> change) {
        Draft draft = new Draft(this);
        change.accept(draft);
        return draft.options();
    }

    /** A mutable copy of the options. */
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
