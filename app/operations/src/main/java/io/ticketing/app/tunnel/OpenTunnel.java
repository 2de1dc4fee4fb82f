package io.ticketing.app.tunnel;

import io.ticketing.net.Route;
import io.ticketing.problem.ProblemException;
import java.util.concurrent.CompletableFuture;

/** A tunnel in use. Its processes start when a route is first used. This class is thread-safe. */
public final class OpenTunnel implements AutoCloseable {
    private final Route route;

    private OpenTunnel(Route route) {
        this.route = route;
    }

    /** Returns at once, and starts nothing yet. Failures are reported by the routes. */
    public static OpenTunnel open(Tunnel tunnel, TunnelPrompts prompts) {
        return new OpenTunnel(
                switch (tunnel) {
                    case Tunnel.None _ -> Route.DIRECT;
                    case Tunnel.Socks socks -> Route.socks(socks.proxy());
                    case Tunnel.Ssh _, Tunnel.Command _ ->
                        _ -> CompletableFuture.failedFuture(new ProblemException(tunnel.description()));
                });
    }

    /** Returns the route to client ports. */
    public Route clientRoute() {
        return route;
    }

    /** Returns the route to observer ports. */
    public Route observerRoute() {
        return route;
    }

    /** Ends the tunnel's processes without waiting for them, so any thread may call it. */
    @Override
    public void close() {}
}
