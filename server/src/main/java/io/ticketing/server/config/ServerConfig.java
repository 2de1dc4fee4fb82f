package io.ticketing.server.config;

import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything a server is told. Immutable.
 *
 * @param listeners the client ports, at least one
 * @param observer the observer port, or empty for none
 * @param clientToken what clients must know, on every listener
 * @param observerToken what observers must know
 * @param log the log that keeps its locks, which is its cluster's or its own; empty if it keeps them in memory
 * @param tls the certificate of all ports, or empty for plain text
 * @param metrics where metrics and health are served, in plain HTTP, or empty for nowhere
 * @param settings for those that need no more than their row, and are not among the above
 */
public record ServerConfig(
        List<Listener> listeners,
        Optional<HostPort> observer,
        LockLimits limits,
        ClientToken clientToken,
        ObserverToken observerToken,
        Optional<ClusterConfig> log,
        Optional<TlsFiles> tls,
        Optional<HostPort> metrics,
        SettingValues settings) {
    /**
     * Copies the list.
     *
     * @throws IllegalArgumentException without listeners
     */
    public ServerConfig {
        listeners = List.copyOf(listeners);
        if (listeners.isEmpty()) {
            throw new IllegalArgumentException("A server has at least one listener.");
        }
    }

    /**
     * For a server inside another program, such as the demo: it has no observer token, keeps its locks in memory, and counts its
     * tokens from 1 so that people can read them aloud.
     */
    public ServerConfig(
            List<Listener> listeners, Optional<HostPort> observer, LockLimits limits, ClientToken clientToken) {
        this(
                listeners,
                observer,
                limits,
                clientToken,
                ObserverToken.NONE,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                SettingValues.of(ServerFlags.NONE.with(ServerSettings.CONSECUTIVE_TOKENS, "on"), Map.of()));
    }

    /** A server for this process alone: free ports on loopback. */
    public static ServerConfig sandbox() {
        HostPort free = new HostPort("127.0.0.1", 0);
        return new ServerConfig(
                List.of(new Listener(WireVersion.V0_3, free)), Optional.of(free), LockLimits.DEFAULT, ClientToken.NONE);
    }

    /** Its place in a cluster, or empty for a single server. */
    public Optional<ClusterConfig> cluster() {
        return log.filter(place -> !place.isSingleServer());
    }

    /** The same with other limits. */
    public ServerConfig withLimits(LockLimits otherLimits) {
        return new ServerConfig(
                listeners, observer, otherLimits, clientToken, observerToken, log, tls, metrics, settings);
    }

    /** The same with another client token. */
    public ServerConfig withClientToken(ClientToken otherToken) {
        return new ServerConfig(listeners, observer, limits, otherToken, observerToken, log, tls, metrics, settings);
    }

    /** The same with another observer token. */
    public ServerConfig withObserverToken(ObserverToken otherToken) {
        return new ServerConfig(listeners, observer, limits, clientToken, otherToken, log, tls, metrics, settings);
    }

    /** The same as a node of a cluster. */
    public ServerConfig withCluster(ClusterConfig place) {
        return new ServerConfig(
                listeners, observer, limits, clientToken, observerToken, Optional.of(place), tls, metrics, settings);
    }

    /** The same with this certificate. */
    public ServerConfig withTls(TlsFiles files) {
        return new ServerConfig(
                listeners, observer, limits, clientToken, observerToken, log, Optional.of(files), metrics, settings);
    }

    /** The same with metrics and health served there. */
    public ServerConfig withMetrics(HostPort address) {
        return new ServerConfig(
                listeners, observer, limits, clientToken, observerToken, log, tls, Optional.of(address), settings);
    }
}
