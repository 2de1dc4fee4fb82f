package io.ticketing.app.tunnel;

import io.ticketing.net.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One user's share of an {@link OpenTunnel}. Everything in this program that connects to a server gets its routes here,
 * so that a connection, a history download and a check use one login and ask for one passphrase. The tunnel closes with
 * its last share. This class is thread-safe.
 */
public final class SharedTunnel implements AutoCloseable {
    /** The open shares, oldest first. Access it only while holding its monitor. */
    private static final List<SharedTunnel> SHARES = new ArrayList<>();

    private final Running running;

    private record Running(Tunnel tunnel, TunnelPrompts prompts, OpenTunnel open) {
        boolean canAsk() {
            return !prompts.equals(TunnelPrompts.NONE);
        }
    }

    private SharedTunnel(Running running) {
        this.running = running;
    }

    /** Shares the tunnel with those who opened it with the same prompts, or opens it. Returns at once. */
    public static SharedTunnel open(Tunnel tunnel, TunnelPrompts prompts) {
        synchronized (SHARES) {
            return share(find(tunnel, running -> running.prompts().equals(prompts))
                    .orElseGet(() -> new Running(tunnel, prompts, OpenTunnel.open(tunnel, prompts))));
        }
    }

    /**
     * Shares the tunnel of a connection, for work that accompanies that connection. If no connection has it open, it is
     * opened without the means to ask questions. Returns at once.
     */
    public static SharedTunnel join(Tunnel tunnel) {
        synchronized (SHARES) {
            return find(tunnel, Running::canAsk)
                    .map(SharedTunnel::share)
                    .orElseGet(() -> open(tunnel, TunnelPrompts.NONE));
        }
    }

    private static Optional<Running> find(Tunnel tunnel, Predicate<Running> condition) {
        return SHARES.stream()
                .map(share -> share.running)
                .filter(running -> running.tunnel().equals(tunnel))
                .filter(condition)
                .findFirst();
    }

    private static SharedTunnel share(Running running) {
        SharedTunnel share = new SharedTunnel(running);
        SHARES.add(share);
        return share;
    }

    /** Returns the route to client ports. Use it only until this share is closed. */
    public Route clientRoute() {
        return running.open().clientRoute();
    }

    /** Returns the route to observer ports. Use it only until this share is closed. */
    public Route observerRoute() {
        return running.open().observerRoute();
    }

    /** Gives up this share. Further calls do nothing. */
    @Override
    public void close() {
        synchronized (SHARES) {
            if (SHARES.remove(this) && SHARES.stream().noneMatch(share -> share.running.equals(running))) {
                running.open().close();
            }
        }
    }
}
