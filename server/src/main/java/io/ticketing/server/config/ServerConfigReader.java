package io.ticketing.server.config;

import static io.ticketing.server.config.ServerSettings.PEERS;
import static io.ticketing.server.config.ServerSettings.SELF;

import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.secret.SecretFile;
import io.ticketing.secret.SecretLookup;
import io.ticketing.secret.SecretName;
import io.ticketing.server.auth.MonitorToken;
import io.ticketing.server.auth.TokenDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a server's configuration. The order of precedence is flags, environment, configuration file, defaults. */
public final class ServerConfigReader {
    private final ConfigCheck check;
    private final List<ConfigProblem> warnings = new ArrayList<>();

    private ServerConfigReader(ConfigCheck check) {
        this.check = check;
    }

    /**
     * Reads all {@link ServerSettings} and validates them, both individually and against each other.
     *
     * @param file the configuration file, if there is one
     * @param environment the environment variables, such as {@link System#getenv()}
     */
    public static ConfigOutcome read(Optional<Path> file, Map<String, String> environment, ServerFlags flags) {
        return new ServerConfigReader(new ConfigCheck(file, environment, flags)).read();
    }

    private ConfigOutcome read() {
        // PortsReader checks the listeners, because socket_bind and server_port may override those in the file.
        ServerSettings.all().stream()
                .filter(setting -> !setting.equals(ServerSettings.LISTEN))
                .forEach(this::checkAlone);
        Optional<ClusterConfig> cluster = ClusterConfigReader.ofThisNode(check);
        Optional<ClientToken> clientToken = token(
                        SecretName.CLIENT_TOKEN, ServerSettings.CLIENT_TOKEN_FILE, check, warnings)
                .map(ClientToken::of);
        Optional<ObserverToken> observerToken = token(
                        SecretName.OBSERVER_TOKEN, ServerSettings.OBSERVER_TOKEN_FILE, check, warnings)
                .map(ObserverToken::of);
        MonitorToken monitorToken = monitorToken(
                observerToken.orElse(ObserverToken.NONE), clientToken.orElse(ClientToken.NONE), check, warnings);
        check.find(ServerSettings.CLIENT_TOKENS_DIRECTORY)
                .ifPresent(path -> checkNamedTokens(
                        new TokenDirectory(path, observerToken.orElse(ObserverToken.NONE), monitorToken)));
        PortsReader ports = new PortsReader(check, cluster);
        List<Listener> listeners = ports.listeners(clientToken);
        warnings.addAll(ports.warnings());
        Optional<HostPort> observer = ports.observer(observerToken);
        Optional<HostPort> metrics = ports.metrics(observer);
        Optional<TlsFiles> tls = TlsReader.own(check);
        if (check.reports() == 0
                && check.find(ServerSettings.HISTORY).flatMap(named -> named).isPresent()
                && observer.isEmpty()) {
            check.report(
                    ServerSettings.HISTORY,
                    "No history is kept with --observer off. Remove either that setting or the history directory.");
        }
        Optional<ClusterConfig> log = check.isSet(SELF) || check.isSet(PEERS)
                ? cluster
                : DataDirectoryReader.ofSingleServer(check, listeners);
        cluster.flatMap(node -> RaftListenerReader.warning(check, node)).ifPresent(warnings::add);
        if (check.reports() > 0) {
            return new ConfigOutcome.Invalid(check.problems());
        }
        ServerConfig config = new ServerConfig(
                listeners,
                observer,
                limits(check.values()),
                clientToken.orElseThrow(),
                observerToken.orElseThrow(),
                log,
                tls,
                metrics,
                check.values(),
                monitorToken);
        return new ConfigOutcome.Valid(config, List.copyOf(warnings));
    }

    private void checkNamedTokens(TokenDirectory directory) {
        Setting<Path> setting = ServerSettings.CLIENT_TOKENS_DIRECTORY;
        switch (directory.read()) {
            case TokenDirectory.Unusable unusable -> check.report(setting, unusable.problem());
            case TokenDirectory.Usable usable -> {
                String source = check.values().texts(setting).getFirst().source();
                usable.warnings().forEach(warning -> warnings.add(new ConfigProblem(source, warning)));
            }
        }
    }

    private void checkAlone(Setting<?> setting) {
        if (!setting.key().startsWith("cluster.") || check.isSet(SELF) || check.isSet(PEERS)) {
            var _ = check.all(setting);
            return;
        }
        // Cluster variables in the environment are ignored here, because they may be meant for other servers.
        check.values().texts(setting).stream()
                .filter(text -> text.origin() != SourcedValue.Origin.ENVIRONMENT)
                .forEach(text -> check.report(
                        text,
                        "This setting applies only to a cluster node. Configure the cluster with " + SELF.flag()
                                + " and " + PEERS.flag() + ", or remove the setting."));
    }

    private static LockLimits limits(SettingValues values) {
        return new LockLimits(
                values.get(ServerSettings.WAITERS_PER_KEY),
                values.get(ServerSettings.WAITERS),
                values.get(ServerSettings.KEYS),
                values.get(ServerSettings.CONNECTIONS),
                values.get(ServerSettings.PIPELINED_PER_CONNECTION));
    }

    /** Reads the monitor token, which must not be one that gives other rights. */
    static MonitorToken monitorToken(
            ObserverToken observerToken, ClientToken clientToken, ConfigCheck check, List<ConfigProblem> warnings) {
        Setting<String> file = ServerSettings.MONITOR_TOKEN_FILE;
        MonitorToken token = token(SecretName.MONITOR_TOKEN, file, check, warnings)
                .map(MonitorToken::new)
                .orElse(MonitorToken.NONE);
        if (token.isSameAs(observerToken.bytes())) {
            check.report(
                    file,
                    "The monitor token is the same as the observer token, which would let every observer write the"
                            + " journal. Use a token of its own.");
        } else if (token.isSameAs(clientToken.bytes())) {
            check.report(
                    file,
                    "The monitor token is the same as the client token, which would let the monitor take and release"
                            + " locks. Use a token of its own.");
        }
        return token;
    }

    /**
     * Reads a secret access token from its environment variable or from its file. Returns empty if a problem was
     * reported.
     */
    static Optional<String> token(
            SecretName name, Setting<String> fileSetting, ConfigCheck check, List<ConfigProblem> warnings) {
        Optional<SecretFile> file =
                check.all(fileSetting).stream().findFirst().map(path -> new SecretFile(path.value(), path.source()));
        return switch (SecretLookup.of(name, check.environment(), file)) {
            case SecretLookup.Refused refused -> {
                check.report(fileSetting, refused.problem().sentence());
                yield Optional.empty();
            }
            case SecretLookup.Found found -> {
                found.warning().ifPresent(note -> warnings.add(new ConfigProblem(note.source(), note.sentence())));
                yield Optional.of(found.secret().reveal());
            }
        };
    }
}
