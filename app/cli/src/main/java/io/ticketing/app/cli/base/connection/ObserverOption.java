package io.ticketing.app.cli.base.connection;

import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.app.cli.base.Unreachable;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.discovery.Welcomes;
import io.ticketing.app.operations.state.NodeDiscovery;
import io.ticketing.app.operations.support.doctor.PortPairing;
import io.ticketing.observer.proto.Listener;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The option {@code --observer}, as a picocli mixin. It pairs each observer address with a client address. */
public final class ObserverOption extends CommandPart {
    private static final Endpoint USUAL = Endpoint.at(HostPort.DEFAULT);

    @Option(
            names = {"-o", "--observer"},
            paramLabel = "HOST:PORT[,...]",
            description =
                    "The observer address of the server, or of one or more nodes of a cluster. It is enough without"
                            + " a client address (default: each client port + 100).")
    private List<String> typed = List.of();

    private final SequencedMap<HostPort, String> withoutClient = new LinkedHashMap<>();
    private List<HostPort> listedClients = List.of();

    /** The nodes whose client address was learned, until {@link #confirmLearned} has checked them. */
    private List<Endpoint> unconfirmed = List.of();

    public boolean isGiven() {
        return !typed.isEmpty();
    }

    /** Returns the unparsed addresses. A single port counts for each of the servers. */
    public List<String> texts(int servers) {
        return isGiven() ? AddressText.splitFor(String.join(",", typed), servers) : List.of();
    }

    /**
     * Returns a node for each observer address, which must be given. The addresses belong to the clients in their order.
     * If a client address cannot be learned, the observer address takes its place, because a guess could name another
     * server. Such a node can only be observed. Only if the default observer address is given alone, the default client
     * address is assumed.
     *
     * @param clients the client addresses that the user gave, if any
     * @param ask asks the observer ports beyond those clients, for which it gets guesses
     */
    public List<Endpoint> endpoints(List<HostPort> clients, Function<List<Endpoint>, Welcomes> ask) {
        withoutClient.clear();
        List<Endpoint> nodes = guessed(clients);
        int paired = Math.min(clients.size(), nodes.size());
        List<Endpoint> unpaired = nodes.subList(paired, nodes.size());
        if (unpaired.isEmpty()) {
            return nodes;
        }
        Welcomes welcomes = ask.apply(unpaired);
        listedClients = welcomes.byObserver().values().stream()
                .flatMap(welcome -> welcome.getNodesList().stream())
                .flatMap(node -> node.getListenersList().stream())
                .flatMap(listener -> NodeDiscovery.read(listener.getAddress(), 0).stream())
                .toList();
        List<Endpoint> named = new ArrayList<>(nodes.subList(0, paired));
        List<Endpoint> unnamed = new ArrayList<>();
        for (Endpoint guess : unpaired) {
            clientOf(guess.observer(), welcomes)
                    .ifPresentOrElse(
                            client -> named.add(new Endpoint(client, guess.observer())), () -> unnamed.add(guess));
        }
        boolean isAnyNamed = !named.isEmpty();
        for (Endpoint guess : unnamed) {
            HostPort observer = guess.observer();
            boolean isListed = isAnyNamed
                    && listedClients.contains(guess.client())
                    && named.stream().map(Endpoint::client).noneMatch(guess.client()::equals);
            boolean isSound = isListed || unpaired.equals(List.of(USUAL));
            named.add(isSound ? guess : new Endpoint(observer, observer));
            if (!isSound) {
                withoutClient.put(observer, whyUnknown(observer, welcomes));
            }
        }
        unconfirmed = withClient(named.subList(paired, named.size())).stream()
                .filter(node -> welcomes.byObserver().containsKey(node.observer()))
                .toList();
        return List.copyOf(named);
    }

    /**
     * Throws a usage error if a client address that {@link #endpoints} has learned leads to another server. That happens
     * if only the observer port is forwarded. The check sends a release that changes nothing, so it leaves out a server
     * that may be marked as read-only.
     *
     * @param target the server, with both its tokens
     */
    public void confirmLearned(Target target, Optional<IdentityFingerprint> identity) {
        List<Endpoint> doubtful = unconfirmed;
        unconfirmed = List.of();
        if (doubtful.isEmpty() || !SavedServerLookup.isKnownToBeWritable(target, listedClients)) {
            return;
        }
        try {
            for (Endpoint node : doubtful) {
                if (PortPairing.of(target, identity).check(node) == PortPairing.Verdict.DIFFERENT) {
                    throw usageError("The observer port " + node.observer() + " names " + node.client()
                            + " as its client port, but another server answers there. Add --server with the address"
                            + " at which you reach its client port.");
                }
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private static String whyUnknown(HostPort observer, Welcomes welcomes) {
        return welcomes.problem()
                        .filter(_ -> !welcomes.byObserver().containsKey(observer))
                        .map(problem -> problem + " ")
                        .orElse("")
                + "The client address could not be learned from " + observer + ". Add --server.";
    }

    /** Returns the observer addresses for which {@link #endpoints} has found no client address, each with the reason. */
    public SequencedMap<HostPort, String> withoutClient() {
        return new LinkedHashMap<>(withoutClient);
    }

    /** Returns those of the nodes that have a client address. */
    public List<Endpoint> withClient(List<Endpoint> nodes) {
        return nodes.stream()
                .filter(node -> !withoutClient.containsKey(node.observer()))
                .toList();
    }

    /** Does the same as {@link #withClient}, but throws {@link Unreachable} if no node is left. */
    public List<Endpoint> requireClient(List<Endpoint> nodes) {
        List<Endpoint> known = withClient(nodes);
        if (known.isEmpty()) {
            throw new Unreachable(withoutClient.firstEntry().getValue());
        }
        return known;
    }

    /** Returns the client addresses that the observer ports have listed, for all nodes and wires. */
    List<HostPort> listedClients() {
        return listedClients;
    }

    private List<Endpoint> guessed(List<HostPort> clients) {
        List<Endpoint> nodes = new ArrayList<>();
        List<String> texts = texts(clients.size());
        try {
            for (int i = 0; i < texts.size(); i++) {
                HostPort beside = i < clients.size()
                        ? clients.get(i)
                        : i == 0 ? HostPort.DEFAULT : nodes.getLast().observer().withPort(HostPort.DEFAULT_CLIENT_PORT);
                HostPort observer = AddressText.observer(texts.get(i), beside);
                if (nodes.stream().map(Endpoint::observer).noneMatch(observer::equals)) {
                    nodes.add(
                            new Endpoint(i < clients.size() ? beside : guessClient(observer, texts.size()), observer));
                } else if (texts(1).size() > 1) {
                    throw usageError(AppProblem.of("address.twice", observer).toString());
                }
            }
        } catch (IllegalArgumentException bad) {
            throw usageError("--observer: " + bad.getMessage());
        }
        return List.copyOf(nodes);
    }

    /** Several nodes may share a host, so they cannot all have the default port. */
    private static HostPort guessClient(HostPort observer, int observers) {
        int below = observer.port() - HostPort.OBSERVER_PORT_OFFSET;
        return observer.withPort(observers == 1 || below < 1 ? HostPort.DEFAULT_CLIENT_PORT : below);
    }

    /** A port that has another number than its server says is forwarded, and does not show where the client port is. */
    private static Optional<HostPort> clientOf(HostPort observer, Welcomes welcomes) {
        Optional<NodeAddress> own = Optional.ofNullable(welcomes.byObserver().get(observer))
                .filter(welcome -> welcome.getSlot() >= 0 && welcome.getSlot() < welcome.getNodesCount())
                .map(welcome -> welcome.getNodes(welcome.getSlot()))
                .filter(node -> node.getObserverAddress().endsWith(":" + observer.port()));
        return own.or(() -> welcomes.byObserver().values().stream()
                        .map(Welcome::getNodesList)
                        .flatMap(List::stream)
                        .filter(node -> observer.isWrittenAs(node.getObserverAddress()))
                        .findFirst())
                // Wire 0.3 needs no fingerprint.
                .flatMap(node -> node.getListenersList().stream().min(Comparator.comparing(Listener::getWire)))
                .flatMap(listener -> NodeDiscovery.read(listener.getAddress(), 0))
                .map(client -> isLocal(client) ? observer.withPort(client.port()) : client);
    }

    /** Returns whether the address means the server's own machine. */
    private static boolean isLocal(HostPort address) {
        return TunnelIdentity.isLoopback(address) || address.host().matches("[0:.]+");
    }
}
