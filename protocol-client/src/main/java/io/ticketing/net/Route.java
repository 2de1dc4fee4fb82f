package io.ticketing.net;

import io.ticketing.protocol.HostPort;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Decides how a server's address is reached: directly, through a proxy or through a tunnel. A client keeps using the
 * addresses as the far end of the route sees them, so redirects and the names in TLS certificates work unchanged.
 * Implementations must be thread-safe.
 */
@FunctionalInterface
public interface Route {
    /** Connects to each address itself. */
    Route DIRECT = address -> CompletableFuture.completedFuture(new Hop.Direct(address));

    /** Returns a route through the SOCKS5 proxy at this address. The proxy resolves the servers' names. */
    static Route socks(HostPort proxy) {
        return address -> CompletableFuture.completedFuture(new Hop.Socks(proxy, address));
    }

    /**
     * Returns the way to an address. It is called on an event loop before each attempt to connect, so it must not
     * block. The connect timeout starts when the stage completes, so a route that is slow must limit its own time.
     *
     * @return a stage that fails with a {@link io.ticketing.problem.ProblemException} if there is no way now. The
     *     exception's problem is reported as the reason why the connection failed
     */
    CompletionStage<Hop> hopTo(HostPort address);
}
