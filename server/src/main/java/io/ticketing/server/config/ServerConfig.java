package io.ticketing.server.config;

import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.auth.MonitorToken;
import io.ticketing.server.auth.TokenDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The complete configuration of a server. Immutable.
 *
 * @param listeners the client ports, at least one
 * @param observer the address of the observer port, or empty for none
 * @param clientToken the unnamed secret with which clients authenticate on every listener; see also {@link #tokenDirectory}
 * @param observerToken the secret that observers must know
 * @param log the configuration of the Raft log, for a cluster node or a single server with a data directory; empty if
 *     the locks are kept only in memory
 * @param tls the certificate of the client and observer ports, or empty for plain text
 * @param metrics the address that serves metrics and health checks over plain HTTP, or empty for none
 * @param settings the values of the simple settings that have no component of their own
 * @param monitorToken the secret with which a monitor writes the journal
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
        SettingValues settings,
        MonitorToken monitorToken) {
    /**
     * Validates the configuration.
     *
     * @throws IllegalArgumentException if there is no listener
     */
    public ServerConfig {
        listeners = List.copyOf(listeners);
        if (listeners.isEmpty()) {
            throw new IllegalArgumentException("A server needs at least one listener.");
        }
    }

    /** Creates the configuration of a server without a monitor token. */
    public ServerConfig(
            List<Listener> listeners,
            Optional<HostPort> observer,
            LockLimits limits,
            ClientToken clientToken,
            ObserverToken observerToken,
            Optional<ClusterConfig> log,
            Optional<TlsFiles> tls,
            Optional<HostPort> metrics,
            SettingValues settings) {
        this(listeners, observer, limits, clientToken, observerToken, log, tls, metrics, settings, MonitorToken.NONE);
    }

    /**
     * Creates the configuration of an embedded server, such as the demo's. The server has no observer token, keeps its
     * locks in memory, and numbers fencing tokens from 1 so that they are easy to read aloud.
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

    /** Returns a configuration that listens on free loopback ports, for use within this process. */
    public static ServerConfig sandbox() {
        HostPort free = new HostPort("127.0.0.1", 0);
        return new ServerConfig(
                List.of(new Listener(WireVersion.V0_3, free)), Optional.of(free), LockLimits.DEFAULT, ClientToken.NONE);
    }

    /** Returns the cluster configuration, or empty for a single server. */
    public Optional<ClusterConfig> cluster() {
        return log.filter(place -> !place.isSingleServer());
    }

    public Optional<Path> dataDirectory() {
        return log.map(ClusterConfig::dataDirectory);
    }

    /** Returns the directory of the history and the journal, or empty if they are kept only in memory or not at all. */
    public Optional<Path> historyDirectory() {
        return settings.find(ServerSettings.HISTORY)
                .orElseGet(() -> dataDirectory().map(data -> data.resolve("history")))
                .filter(_ -> observer.isPresent());
    }

    /** Returns the directory of the named client tokens, or empty if the server has none. */
    public Optional<TokenDirectory> tokenDirectory() {
        return settings.find(ServerSettings.CLIENT_TOKENS_DIRECTORY)
                .map(path -> new TokenDirectory(path, observerToken, monitorToken));
    }

    public ServerConfig withLimits(LockLimits otherLimits) {
        return new ServerConfig(
                listeners,
                observer,
                otherLimits,
                clientToken,
                observerToken,
                log,
                tls,
                metrics,
                settings,
                monitorToken);
    }

    public ServerConfig withClientToken(ClientToken otherToken) {
        return new ServerConfig(
                listeners, observer, limits, otherToken, observerToken, log, tls, metrics, settings, monitorToken);
    }

    public ServerConfig withObserverToken(ObserverToken otherToken) {
        return new ServerConfig(
                listeners, observer, limits, clientToken, otherToken, log, tls, metrics, settings, monitorToken);
    }

    public ServerConfig withMonitorToken(MonitorToken otherToken) {
        return new ServerConfig(
                listeners, observer, limits, clientToken, observerToken, log, tls, metrics, settings, otherToken);
    }

    public ServerConfig withCluster(ClusterConfig place) {
        return new ServerConfig(
                listeners,
                observer,
                limits,
                clientToken,
                observerToken,
                Optional.of(place),
                tls,
                metrics,
                settings,
                monitorToken);
    }

    public ServerConfig withTls(TlsFiles files) {
        return new ServerConfig(
                listeners,
                observer,
                limits,
                clientToken,
                observerToken,
                log,
                Optional.of(files),
                metrics,
                settings,
                monitorToken);
    }

    public ServerConfig withMetrics(HostPort address) {
        return new ServerConfig(
                listeners,
                observer,
                limits,
                clientToken,
                observerToken,
                log,
                tls,
                Optional.of(address),
                settings,
                monitorToken);
    }
}
