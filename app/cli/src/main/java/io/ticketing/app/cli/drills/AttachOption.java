package io.ticketing.app.cli.drills;

import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.app.cli.base.TokenOption;
import io.ticketing.app.cli.base.TunnelOption;
import io.ticketing.app.cli.base.connection.ClientAddressList;
import io.ticketing.app.cli.base.connection.ListedPeers;
import io.ticketing.app.cli.base.connection.ObserverOption;
import io.ticketing.app.cli.base.connection.OtherNodes;
import io.ticketing.app.cli.base.connection.SavedServerLookup;
import io.ticketing.app.cli.base.connection.TlsOption;
import io.ticketing.app.drills.cluster.LeadershipTransfers;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.discovery.NodeList;
import io.ticketing.app.operations.settings.discovery.Welcomes;
import io.ticketing.client.ClientOptions;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code ticketing drill} for a cluster that is already running. */
final class AttachOption extends CommandPart {
    @Option(
            names = "--attach",
            paramLabel = "HOST:PORT,...",
            converter = ClientAddressList.class,
            description =
                    "Use a running cluster instead of starting one. Give the client addresses of one or all of its nodes. The"
                            + " drill only adds load on keys that start with \"drill-\", and you cause the fault by"
                            + " hand. With --fault transfer, the drill causes a handover after asking you.")
    private List<HostPort> clients = new ArrayList<>();

    @Option(
            names = "--raft",
            paramLabel = "HOST:PORT,...",
            description = "The Raft addresses of the nodes, for --attach with --fault transfer (default: those that"
                    + " an observer port lists, or else each client port + 200).")
    private @Nullable String raft;

    @Mixin
    private ObserverOption observer = new ObserverOption();

    @Mixin
    private TlsOption tls = new TlsOption();

    @Mixin
    private TunnelOption tunnel = new TunnelOption();

    private @Nullable Target saved;

    /** The welcome from which the nodes were learned. */
    private Optional<Welcome> listing = Optional.empty();

    /** Throws a usage error if a tunnel or an observer address is given for a cluster that the drill starts itself. */
    void checkOptions() {
        tunnel.anyGiven()
                .or(() -> Optional.of("--observer").filter(_ -> observer.isGiven()))
                .filter(_ -> !isGiven())
                .ifPresent(option -> {
                    throw usageError(option + " needs --attach.");
                });
    }

    SharedTunnel openTunnel() {
        return tunnel.openToClients(tunnel.tunnel(), saved == null ? clients : saved.clients());
    }

    boolean isGiven() {
        return !clients.isEmpty();
    }

    /**
     * Returns the addresses of all the cluster's nodes, with the settings that the console has saved for it: TLS, and whether it is
     * marked as production or read-only.
     */
    Target target(TokenOption tokens) {
        if (saved == null) {
            Target given = withSavedSettings(givenNodes(tokens));
            // A drill that is refused must not start a login.
            saved = given.safeguards().equals(Safeguards.NONE) ? withOtherNodes(given, tokens) : given;
        }
        return saved;
    }

    private Target withOtherNodes(Target given, TokenOption tokens) {
        Welcomes welcomes = OtherNodes.ask(withToken(given, tokens), tunnel.open(given.tunnel()));
        for (var each : welcomes.byObserver().entrySet()) {
            Optional<List<Endpoint>> all = NodeList.of(given, Map.of(each.getKey(), each.getValue()));
            if (all.isPresent()) {
                listing = Optional.of(each.getValue());
                return withSavedSettings(all.get()).withEndpoints(all.get());
            }
        }
        return given;
    }

    private List<Endpoint> givenNodes(TokenOption tokens) {
        List<Endpoint> usual = ClientAddressList.byConvention(clients, spec.commandLine());
        if (!observer.isGiven()) {
            return usual;
        }
        List<Endpoint> named = observer.endpoints(
                clients,
                guesses -> OtherNodes.ask(
                        withToken(withSavedSettings(usual).withEndpoints(guesses), tokens),
                        tunnel.open(tunnel.tunnel())));
        return Stream.concat(observer.withClient(named).stream(), usual.stream().skip(named.size()))
                .toList();
    }

    private Target withSavedSettings(List<Endpoint> nodes) {
        Target typed = new Target("", nodes, Tokens.NONE, tls.tls()).with(tunnel.tunnel());
        Target known = SavedServerLookup.withSavedSettings(typed, typed.clients(), this::warn);
        return observer.isGiven() ? known.observedAs(typed) : known;
    }

    private static Target withToken(Target target, TokenOption tokens) {
        return target.with(new Tokens(ClientToken.NONE, tokens.observerToken()));
    }

    ClientOptions clients(Target target, TokenOption tokens) {
        return target.clientOptions()
                .withClientToken(tokens.clientToken())
                .withIdentity(target.identityOr(tokens.identity()));
    }

    LeadershipTransfers transfers(ServerFlags certificate, TokenOption tokens) {
        if (tunnel.anyGiven().isPresent()) {
            throw usageError(AppProblem.of("drill.tunnel").toString());
        }
        List<HostPort> nodes = target(tokens).clients();
        ServerFlags typed = certificate.with(ServerSettings.RAFT, raft);
        return LeadershipTransfers.forAddresses(
                nodes,
                listing.map(welcome -> ListedPeers.addRaftTo(typed, welcome)).orElse(typed));
    }
}
