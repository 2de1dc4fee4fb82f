package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.net.Hop;
import io.ticketing.net.Route;

/**
 * A tunnel in use. Its processes start when a route first needs them, restart after they have ended, and end when the
 * tunnel is closed or this program ends. After a refused login or a declined question, the routes keep failing with
 * that reason; open the tunnel again to try once more. This class is thread-safe.
 */
public final class OpenTunnel implements AutoCloseable {
    private final Route clientRoute;
    private final Route observerRoute;
    private final Supervisors supervisors;

    private OpenTunnel(Route clientRoute, Route observerRoute, Supervisors supervisors) {
        this.clientRoute = clientRoute;
        this.observerRoute = observerRoute;
        this.supervisors = supervisors;
    }

    /** Returns at once, and starts nothing yet. Failures are reported by the routes. */
    public static OpenTunnel open(Tunnel tunnel, TunnelPrompts prompts) {
        return open(tunnel, prompts, TunnelOptions.DEFAULT);
    }

    static OpenTunnel open(Tunnel tunnel, TunnelPrompts prompts, TunnelOptions options) {
        Supervisors supervisors = new Supervisors(options, prompts);
        return switch (tunnel) {
            case Tunnel.None _ -> withOneRoute(Route.DIRECT, supervisors);
            case Tunnel.Socks socks -> withOneRoute(Route.socks(socks.proxy()), supervisors);
            case Tunnel.Command command -> withOneRoute(through(command, supervisors), supervisors);
            case Tunnel.Ssh ssh -> {
                SshRoutes routes = new SshRoutes(ssh, prompts, options, supervisors);
                yield new OpenTunnel(routes::toClientPort, routes::toObserverPort, supervisors);
            }
        };
    }

    private static OpenTunnel withOneRoute(Route route, Supervisors supervisors) {
        return new OpenTunnel(route, route, supervisors);
    }

    private static Route through(Tunnel.Command command, Supervisors supervisors) {
        return address -> supervisors
                .listening(address, () -> new ForwardCommand(command.template(), address))
                .thenApply(process -> new Hop.Direct(process.port().address()));
    }

    /** Returns the route to client ports. */
    public Route clientRoute() {
        return clientRoute;
    }

    /** Returns the route to observer ports. */
    public Route observerRoute() {
        return observerRoute;
    }

    /** Ends the tunnel's processes without waiting for them, so any thread may call it. */
    @Override
    public void close() {
        supervisors.close();
    }
}
