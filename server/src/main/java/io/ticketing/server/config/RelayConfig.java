package io.ticketing.server.config;

import static io.ticketing.server.config.ServerSettings.OBSERVER;

import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.secret.SecretName;
import io.ticketing.server.auth.MonitorToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings that a relay shares with a server, which have the same flags, variables and checks.
 *
 * @param observers the address of the observer port for each of the relay's client ports
 * @param tls the certificate for the relay's client and observer ports
 */
public record RelayConfig(
        List<HostPort> observers,
        ObserverToken observerToken,
        MonitorToken monitorToken,
        Optional<TlsFiles> tls,
        SettingValues settings) {
    /** The settings that a relay takes unchanged. Its {@code --observer} differs, because it is a list. */
    public static final List<Setting<?>> SETTINGS = List.of(
            ServerSettings.OBSERVER_TOKEN_FILE,
            ServerSettings.MONITOR_TOKEN_FILE,
            ServerSettings.MONITOR,
            ServerSettings.NAMES,
            ServerSettings.TLS_CERTIFICATE,
            ServerSettings.TLS_KEY,
            ServerSettings.LOG_LEVEL);

    /** The result of reading the settings. */
    public sealed interface Outcome {}

    /** The settings are usable. */
    public record Valid(RelayConfig config, List<ConfigProblem> warnings) implements Outcome {}

    /** The settings have errors. */
    public record Invalid(List<ConfigProblem> problems) implements Outcome {}

    /**
     * Reads and validates the {@link #SETTINGS} and the observer addresses.
     *
     * @param observerLists the values of {@code --observer}; without any, each address is derived from a client port
     */
    public static Outcome read(
            List<HostPort> clientPorts,
            List<String> observerLists,
            Map<String, String> environment,
            ServerFlags flags) {
        ConfigCheck check = new ConfigCheck(Optional.empty(), environment, flags);
        List<ConfigProblem> warnings = new ArrayList<>();
        for (Setting<?> setting : SETTINGS) {
            var _ = check.all(setting);
        }
        Optional<ObserverToken> token = ServerConfigReader.token(
                        SecretName.OBSERVER_TOKEN, ServerSettings.OBSERVER_TOKEN_FILE, check, warnings)
                .map(ObserverToken::of);
        MonitorToken monitorToken =
                ServerConfigReader.monitorToken(token.orElse(ObserverToken.NONE), ClientToken.NONE, check, warnings);
        List<HostPort> observers = observerLists.isEmpty()
                ? clientPorts.stream().map(PortsReader::observerBeside).toList()
                : namedObservers(observerLists, clientPorts.size(), token, check);
        Optional<TlsFiles> tls = TlsReader.own(check);
        return check.reports() > 0
                ? new Invalid(check.problems())
                : new Valid(
                        new RelayConfig(observers, token.orElseThrow(), monitorToken, tls, check.values()),
                        List.copyOf(warnings));
    }

    private static List<HostPort> namedObservers(
            List<String> lists, int expected, Optional<ObserverToken> token, ConfigCheck check) {
        List<HostPort> observers;
        try {
            observers = lists.stream()
                    .flatMap(list -> AddressText.splitWithHosts(list).stream())
                    .map(text -> BindAddress.read(text, HostPort.DEFAULT.observerByConvention()))
                    .toList();
        } catch (IllegalArgumentException unreadable) {
            check.report(OBSERVER, String.valueOf(unreadable.getMessage()));
            return List.of();
        }
        if (observers.size() != expected) {
            check.report(OBSERVER, "Give one address for each address in --listen, which has " + expected + ".");
        }
        observers.forEach(address -> PortsReader.checkObserverToken(check, address, token, ""));
        return observers;
    }
}
