package io.ticketing.app.cli.base.connection;

import io.ticketing.client.ClientOptions;
import io.ticketing.client.ConnectionState;
import io.ticketing.protocol.HostPort;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Tells a command when to send its first request. A request waits only briefly for a connection, and a new process on a
 * busy machine can need longer than that to load the classes for its first handshake.
 */
public final class FirstConnection {
    /** A node of a cluster gets only half a second at first, and this process may be the one that was too slow. */
    private static final Set<String> SLOW_HANDSHAKES =
            Set.of("handshake.slow", "handshake.tls", "silent.client", "silent.tls");

    private final CompletableFuture<Boolean> settled = new CompletableFuture<>();

    /** Only the client's thread uses this set. */
    private final Set<HostPort> failed = new HashSet<>();

    /** Completes when the client is connected or rejected, each address has failed, or the handshake's time is over. */
    public CompletableFuture<?> settled() {
        return settled;
    }

    /** Starts the time, and returns the options with which to open the client. */
    ClientOptions watch(ClientOptions options) {
        var _ = settled.completeOnTimeout(true, options.handshakeTimeout().toNanos(), TimeUnit.NANOSECONDS);
        return options.withOnConnection(options.onConnection().andThen(state -> {
            if (!settled.isDone()) {
                note(state, options);
            }
        }));
    }

    private void note(ConnectionState state, ClientOptions options) {
        switch (state) {
            case ConnectionState.Connecting _ -> {}
            case ConnectionState.Waiting waiting -> {
                if (!SLOW_HANDSHAKES.contains(waiting.problem().code())) {
                    failed.add(waiting.address());
                }
                if (failed.containsAll(options.addresses())) {
                    settled.complete(true);
                }
            }
            case ConnectionState.Connected _, ConnectionState.Rejected _, ConnectionState.Closed _ ->
                settled.complete(true);
        }
    }
}
