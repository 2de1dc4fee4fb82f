package io.ticketing.app.cli.base.connection;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.app.operations.settings.discovery.NodeList;
import io.ticketing.app.operations.settings.discovery.Welcomes;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.client.NodeFinder;
import io.ticketing.protocol.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds a cluster's other nodes through the observer ports of the nodes that a command was given. */
public final class OtherNodes implements NodeFinder {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Function<Boolean, Optional<List<Endpoint>>> lookUp;
    private final Predicate<HostPort> isWritable;

    OtherNodes(Function<Boolean, Optional<List<Endpoint>>> lookUp, Predicate<HostPort> isWritable) {
        this.lookUp = lookUp;
        this.isWritable = isWritable;
    }

    /** Asks the target's observer ports, and blocks for a few seconds at most. */
    public static Welcomes ask(Target target, SharedTunnel tunnel) {
        try {
            // A login must not use up the time. If the tunnel fails, so do the sessions.
            var _ = tunnel.awaitObserverRoute(target.observers());
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
        return Welcomes.ask(
                target.observers(),
                ObserveOnlyConnections.SessionOpener.through(tunnel, target, ObservedTable.PROGRAM),
                TIMEOUT);
    }

    /** Returns all nodes of the target's cluster, or empty if it is none or cannot be asked. It blocks like {@link #ask}. */
    public static Optional<List<Endpoint>> of(Target target, SharedTunnel tunnel) {
        return NodeList.of(target, ask(target, tunnel).byObserver());
    }

    /** The loopback address of another machine would lead to a server on this one. */
    @Override
    public boolean allows(HostPort from, HostPort named) {
        return (TunnelIdentity.isLoopback(from) || !TunnelIdentity.isLoopback(named)) && isWritable.test(named);
    }

    @Override
    public CompletionStage<List<HostPort>> lookUp(boolean isNeeded) {
        return CompletableFuture.supplyAsync(
                () -> lookUp.apply(isNeeded).orElse(List.of()).stream()
                        .map(Endpoint::client)
                        .toList(),
                Thread.ofPlatform().daemon().name("ticketing-nodes")::start);
    }
}
