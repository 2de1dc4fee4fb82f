package io.ticketing.app.cli.base.connection;

import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.app.cli.base.TokenOption;
import io.ticketing.app.cli.base.TunnelOption;
import io.ticketing.app.cli.base.Unreachable;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.discovery.ClusterSearch;
import io.ticketing.app.operations.settings.discovery.RememberedNodes;
import io.ticketing.app.operations.settings.discovery.Welcomes;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.ReadersNames;
import io.ticketing.app.operations.state.FoundCluster;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.app.operations.support.doctor.PortPairing;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.net.Route;
import io.ticketing.observer.ObserverToken;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select the server for a command, as a picocli mixin. */
public final class ServerOption extends CommandPart {
    /**
     * The options that cannot be combined with {@code --profile}, so that a hurried user cannot weaken the profile's
     * settings.
     */
    private static final List<String> EXCLUDED_BY_PROFILE = List.of("--server", "--tls", "--tls-ca", "--tls-insecure");

    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    @Option(
            names = {"-s", "--server"},
            paramLabel = "HOST:PORT[,...]",
            defaultValue = "127.0.0.1:5225",
            converter = ClientAddressList.class,
            description = "The client address of the server, or of one or more nodes of a cluster"
                    + " (default: ${DEFAULT-VALUE}).")
    private List<HostPort> servers = List.of(HostPort.DEFAULT);

    @Mixin
    private ObserverOption observer = new ObserverOption();

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "Instead of --server, use the server saved under this name in the console, with its tunnel,"
                    + " TLS settings and tokens.")
    private @Nullable String profile;

    @Mixin
    private TokenOption tokens = new TokenOption();

    @Mixin
    private TlsOption tls = new TlsOption();

    @Mixin
    private TunnelOption tunnel = new TunnelOption();

    private @Nullable SavedServer saved;
    private @Nullable Target named;
    private @Nullable List<Endpoint> typedNodes;
    private @Nullable List<HostPort> requestAddresses;

    private Optional<SavedServer> saved() {
        if (saved == null && profile != null) {
            EXCLUDED_BY_PROFILE.stream()
                    .filter(this::isGiven)
                    .findFirst()
                    .or(tunnel::anyGiven)
                    .ifPresent(option -> {
                        throw usageError("Give --profile or " + option + ", not both.");
                    });
            saved = SavedServerLookup.named(profile, this::usageError, this::warn);
        }
        return Optional.ofNullable(saved);
    }

    /** Returns the name of one of the tunnel's options that is on the command line. */
    public Optional<String> tunnelOption() {
        return tunnel.anyGiven();
    }

    /** Returns the server's addresses and settings, without its authentication tokens. */
    public Target target() {
        return saved().map(SavedServer::target).orElseGet(this::named);
    }

    private Target named() {
        if (named == null) {
            Target typed = typed();
            Target known = SavedServerLookup.withSavedSettings(
                    typed, isObserverAlone() ? typed.clients() : servers, this::warn);
            named = observer.isGiven() ? known.observedAs(typed) : known;
        }
        return named;
    }

    private Target typed() {
        List<Endpoint> endpoints =
                observer.isGiven() ? typedNodes() : ClientAddressList.byConvention(servers, spec.commandLine());
        return new Target(endpoints.getFirst().client().toString(), endpoints, Tokens.NONE, tls.tls())
                .with(tunnel.tunnel());
    }

    private boolean isObserverAlone() {
        return observer.isGiven() && profile == null && !isGiven("--server");
    }

    /** Returns the nodes in {@code --observer}. It asks their ports for the client addresses that were not given. */
    private List<Endpoint> typedNodes() {
        if (typedNodes == null) {
            List<HostPort> clients =
                    saved().map(server -> server.target().clients()).orElse(isObserverAlone() ? List.of() : servers);
            List<Endpoint> nodes = observer.endpoints(clients, this::ask);
            typedNodes = usesBothPorts() ? observer.requireClient(nodes) : nodes;
        }
        return typedNodes;
    }

    /**
     * Asks the observer ports again if none of them has told a client address yet. It blocks for a few seconds at most.
     *
     * @return whether the {@link #target} has a client address now, and had none before
     */
    public boolean learnClientAddress() {
        if (!isObserverAlone() || !observer.withClient(typedNodes()).isEmpty()) {
            return false;
        }
        typedNodes = observer.endpoints(List.of(), this::ask);
        named = null;
        return !observer.withClient(typedNodes()).isEmpty();
    }

    private boolean usesBothPorts() {
        return spec.commandLine().getCommand() instanceof UsesBothPorts;
    }

    /** Leaves out the nodes whose client address could not be learned, and throws {@link Unreachable} if none is left. */
    public Target requireClient(Target target) {
        return target.withEndpoints(observer.requireClient(target.endpoints()));
    }

    private Welcomes ask(List<Endpoint> guesses) {
        Target guessed = saved().map(server -> server.target().withEndpoints(guesses))
                .orElseGet(() -> {
                    Target typed = new Target("", guesses, Tokens.NONE, tls.tls()).with(tunnel.tunnel());
                    return SavedServerLookup.withSavedSettings(typed, typed.clients(), _ -> {})
                            .observedAs(typed);
                });
        return OtherNodes.ask(
                guessed.with(new Tokens(ClientToken.NONE, observerTokenAtHand())), tunnel.open(guessed.tunnel()));
    }

    /** Reads from disk the saved table that maps this server's keys and clients to application and host names. */
    public NameLookup names() {
        return SavedNames.of(target(), this::warn).table();
    }

    /** Returns the saved names, for a command that reads the journal and can add the monitor's. */
    public ReadersNames readersNames() {
        return new ReadersNames(SavedNames.of(target(), this::warn), this::warn);
    }

    /** Returns the saved names and the monitor's. Those cost a connection of their own to the {@link #observedTarget}. */
    public NameLookup fetchNames(Target observed, ObserveOnlyConnections.SessionOpener network)
            throws InterruptedException {
        ReadersNames names = readersNames();
        return names.takesShared() ? names.follow(ObservedJournal.recentOf(observed, network)) : names;
    }

    /** Opens a client for the server, or for all nodes of a saved cluster whose other nodes are remembered. */
    public NettyTicketingClient openClient(FirstConnection first) {
        ClientOptions options = clientOptions();
        if (requestAddresses == null) {
            Optional<List<HostPort>> nodes =
                    findCluster(this::observerTokenAtHand).map(FoundCluster::addressesToTry);
            nodes.ifPresent(this::checkWritable);
            requestAddresses = nodes.orElseGet(options::addresses);
        }
        return openClient(options.withAddresses(requestAddresses), first);
    }

    /** Opens a client through the server's tunnel. It blocks until the tunnel is open. */
    public NettyTicketingClient openClient(ClientOptions options, FirstConnection first) {
        Route route =
                tunnel.openToClients(target().tunnel(), options.addresses()).clientRoute();
        return NettyTicketingClient.open(first.watch(options), route, otherNodes());
    }

    private OtherNodes otherNodes() {
        Target target = target();
        Profiles profiles = SavedServerLookup.profilesIfReadable();
        SharedTunnel opened = tunnel.open(target.tunnel());
        Predicate<HostPort> isMarked =
                node -> profiles.safeguardsOf(target, List.of(node)).readOnly();
        return new OtherNodes(
                isNeeded -> {
                    Optional<List<Endpoint>> nodes = (isNeeded
                                    ? Optional.of(withObserverToken(observerTokenWithoutAsking()))
                                    : observableAtOnce())
                            .flatMap(observed -> OtherNodes.of(requireClient(observed), opened));
                    if (isNeeded) {
                        nodes.orElse(List.of()).stream()
                                .map(Endpoint::client)
                                .filter(isMarked)
                                .forEach(node -> warn(node + " is marked as read-only, so nothing is sent there."));
                    }
                    return nodes;
                },
                isMarked.negate());
    }

    /** Returns whether the options name a server, so that it is not just the default one. */
    public boolean isGiven() {
        return isGiven("--server") || observer.isGiven() || profile != null;
    }

    /** Returns whether the server can be observed at once, and says that it is a node of a cluster. */
    public boolean isSeenAsCluster() {
        return observableAtOnce()
                .flatMap(target -> OtherNodes.of(target, SharedTunnel.DIRECT))
                .isPresent();
    }

    /**
     * Returns the server without authentication tokens. It counts as production or read-only if it, or any of these
     * nodes of its cluster, is saved as such.
     */
    public Target markedTarget(List<HostPort> nodes) {
        return target().with(safeguardsOf(nodes));
    }

    /** Throws a usage error if the server or one of these nodes is marked as read-only. */
    public void checkWritable(List<HostPort> nodes) {
        checkWritable(safeguardsOf(nodes));
    }

    private Safeguards safeguardsOf(List<HostPort> nodes) {
        return target().safeguards().and(SavedServerLookup.profilesIfReadable().safeguardsOf(target(), nodes));
    }

    private void checkWritable(Safeguards safeguards) {
        if (safeguards.readOnly()) {
            throw usageError(target().clientText()
                    + " is marked as read-only, so nothing was sent. In the console, remove the mark from"
                    + " every saved server that includes one of its nodes.");
        }
    }

    /**
     * Returns the options for sending requests. Throws a usage error if the server is marked as read-only, or if a client
     * address that was not given leads to another server.
     */
    public ClientOptions clientOptions() {
        SavedServerLookup.requireReadableMarks(this::usageError);
        Target target = requireClient(target());
        checkWritable(observer.listedClients());
        ClientToken token = clientToken();
        observer.confirmLearned(target.with(new Tokens(token, observerTokenWithoutAsking())), tokens.identity());
        return target.clientOptions()
                .withAddresses(saved().isPresent() || isObserverAlone() ? target.clients() : servers)
                .withClientToken(token)
                .withIdentity(target.identityOr(tokens.identity()));
    }

    /**
     * Searches for the profile's cluster if its nodes are remembered. A typed address must answer itself, because a
     * script may use it to check the node.
     */
    private Optional<FoundCluster> findCluster(Supplier<ObserverToken> token) {
        Optional<RememberedNodes> memory =
                profile != null && !observer.isGiven() ? SavedServerLookup.rememberedNodes() : Optional.empty();
        if (memory.isEmpty() || memory.get().of(target()).isEmpty()) {
            return Optional.empty();
        }
        Target target = target().with(new Tokens(ClientToken.NONE, token.get()));
        var network = ObserveOnlyConnections.SessionOpener.through(
                tunnel.open(target.tunnel()), target, ObservedTable.PROGRAM);
        try {
            return ClusterSearch.find(target, memory.get(), network, notice -> warn(notice.toString()));
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private ObserverToken observerTokenAtHand() {
        ObserverToken given = tokens.observerToken();
        return given.isNone() ? saved().map(SavedServer::observerTokenAtHand).orElse(given) : given;
    }

    /** Returns the client token. A token from the options or the environment overrides the saved one. */
    private ClientToken clientToken() {
        ClientToken given = tokens.clientToken();
        return given.isNone() ? saved().map(SavedServer::clientToken).orElse(given) : given;
    }

    /** Returns the observer token that its file or variable has now, if any. It never asks the user. */
    public Optional<ObserverToken> currentObserverToken() {
        return tokens.currentObserverToken();
    }

    private ObserverToken observerToken() {
        ObserverToken given = tokens.observerToken();
        return given.isNone() ? saved().map(SavedServer::observerToken).orElse(given) : given;
    }

    /**
     * Returns the server with its observer token, and blocks until its tunnel is open. A remembered node takes the place
     * of saved nodes that do not answer. Throws a usage error if the observer port and the client port belong
     * to different servers.
     */
    public Target observedTarget() {
        Target observed = onlyObservedTarget();
        checkPorts(observed);
        return observed;
    }

    /** Returns the server with its observer token, unless observing it could need a login or is a long shot. It never asks the user. */
    public Optional<Target> observableAtOnce() {
        ObserverToken token = observerTokenWithoutAsking();
        boolean isKnown = observer.isGiven() || (profile != null && !token.isNone());
        return Optional.of(withObserverToken(token))
                .filter(target -> target.tunnel().equals(Tunnel.NONE))
                .filter(target -> isKnown || target.clients().stream().allMatch(client -> mayGuess(client, token)));
    }

    private ObserverToken observerTokenWithoutAsking() {
        return currentObserverToken()
                .or(() -> saved().map(SavedServer::observerTokenAtHand))
                .orElse(ObserverToken.NONE);
    }

    private Target withObserverToken(ObserverToken token) {
        Target target = target().with(new Tokens(ClientToken.NONE, token));
        return observer.isGiven() ? target.withEndpoints(typedNodes()) : target;
    }

    /**
     * Without a token, an observer port listens only on loopback, and a firewall would make the attempt wait. Beside a port
     * that the system chose, as for a drill, any other program may listen.
     */
    private static boolean mayGuess(HostPort client, ObserverToken token) {
        return client.port() < FIRST_EPHEMERAL_PORT && (!token.isNone() || TunnelIdentity.isLoopback(client));
    }

    /** Does the same as {@link #observedTarget}, but skips the check of the ports, which may send a request. */
    public Target onlyObservedTarget() {
        Target wanted = withObserverToken(observerToken());
        Target observed = findCluster(wanted.tokens()::observer)
                .map(found -> found.toObserve(wanted))
                .orElse(wanted);
        tunnel.openToObservers(observed.tunnel(), observed.observers());
        return observed;
    }

    /**
     * Checks that both ports belong to one server. With {@code --observer} alone the client port is unused and the
     * check is skipped, unless the command {@link UsesBothPorts}.
     */
    private void checkPorts(Target observed) {
        if (isObserverAlone() && !usesBothPorts()) {
            return;
        }
        Optional<Problem> mismatch = PortCheck.mismatch(
                requireClient(observed),
                () -> PortPairing.of(
                        observed.with(new Tokens(
                                tokens.clientToken(), observed.tokens().observer())),
                        tokens.identity()),
                nodes -> SavedServerLookup.isKnownToBeWritable(target(), nodes),
                this::warn);
        if (mismatch.isPresent()) {
            throw usageError(mismatch.get().toString());
        }
    }

    /** Marks a command that sends requests to the server that it observes. */
    public interface UsesBothPorts {}
}
