package io.ticketing.app.operations.analysis.serverstatus;

import io.ticketing.app.operations.analysis.serverstatus.ServerStatus.NotChecked;
import io.ticketing.app.operations.analysis.serverstatus.ServerStatus.Obstacle;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.connection.tunnel.TunnelPrompts;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.discovery.ClusterSearch;
import io.ticketing.app.operations.settings.discovery.RememberedNodes;
import io.ticketing.app.operations.settings.keyring.TokenStore.Lookup;
import io.ticketing.app.operations.settings.names.OwnNames;
import io.ticketing.app.operations.state.FoundCluster;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.observer.ObserverToken;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.ClientToken;
import io.ticketing.tls.ClientTls;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Checks a saved server with the observer token and the tunnel that can be had without asking the user. It never uses
 * the tokens of the environment, which would otherwise go to every saved server. This class is thread-safe.
 */
public final class ServerCheck implements StatusBoard.Check {
    private static final String PROGRAM = "ticketing start page";

    /** The failures of {@code ssh} that the answer to a prompt could have prevented. */
    private static final Set<String> LOGIN_CODES =
            Set.of("tunnel.ssh.denied", "tunnel.ssh.key.unknown", "tunnel.ssh.unanswered", "tunnel.ssh.declined");

    private final Function<Profile, Lookup> stored;
    private final RememberedNodes nodes;
    private final Function<Target, OwnNames> names;
    private final Map<Recipient, ObserverToken> remembered =
            Collections.synchronizedMap(new BoundedMap<>(Profiles.MAX, false));

    /** A remembered token is sent only to where the user has sent it before, and with the same protection. */
    private record Recipient(List<Endpoint> endpoints, ClientTls tls, Tunnel tunnel) {
        static Recipient of(Target target) {
            return new Recipient(target.endpoints(), target.tls(), target.tunnel());
        }
    }

    /**
     * Creates a check.
     *
     * @param stored looks up a server's stored tokens without a prompt, and is called by one thread at a time
     * @param names reads the user's own table of names for a server
     */
    public ServerCheck(Function<Profile, Lookup> stored, RememberedNodes nodes, Function<Target, OwnNames> names) {
        this.stored = stored;
        this.nodes = nodes;
        this.names = names;
    }

    @Override
    public void opened(Target target) {
        if (!target.tokens().observer().isNone()) {
            remembered.put(Recipient.of(target), target.tokens().observer());
        }
    }

    @Override
    public ServerStatus of(Profile server) throws InterruptedException {
        Optional<Target> saved = server.target();
        if (saved.isEmpty()) {
            return new NotChecked(Obstacle.INVALID_PROFILE);
        }
        if (!server.mayStartTunnel()) {
            return new NotChecked(Obstacle.UNCONFIRMED_TUNNEL);
        }
        Lookup lookup = tokensOf(server, saved.get());
        ObserverToken token = lookup instanceof Lookup.Found(Tokens tokens) ? tokens.observer() : ObserverToken.NONE;
        // Without a token the check is still tried, because many servers protect only their client port.
        ServerStatus status = probe(saved.get().with(new Tokens(ClientToken.NONE, token)));
        if (status instanceof ServerStatus.Refused(Problem reason)
                && reason.code().equals("token.observer")) {
            return new NotChecked(obstacleOf(lookup));
        }
        return status instanceof ServerStatus.Unreachable(Problem reason) ? unreachable(reason) : status;
    }

    private Lookup tokensOf(Profile server, Target target) {
        ObserverToken known = remembered.get(Recipient.of(target));
        return known == null ? lookUp(server) : new Lookup.Found(new Tokens(ClientToken.NONE, known));
    }

    private synchronized Lookup lookUp(Profile server) {
        return stored.apply(server);
    }

    private ServerStatus probe(Target target) throws InterruptedException {
        OwnNames own = names.apply(target);
        try (SharedTunnel tunnel = shareOf(target.tunnel())) {
            var network = ObserveOnlyConnections.SessionOpener.through(tunnel, target, PROGRAM);
            // A login that nobody finishes must fail as a tunnel, because an unreachable server is checked again.
            Optional<Problem> noRoute = tunnel.awaitObserverRoute(target.observers());
            ServerStatus status = noRoute.isPresent()
                    ? new ServerStatus.Unreachable(noRoute.get())
                    : ServerProbe.probe(target, own, nodes.learningFrom(target, network));
            Optional<FoundCluster> found = status instanceof ServerStatus.Unreachable
                    ? ClusterSearch.find(target, nodes, network, _ -> {})
                    : Optional.empty();
            return found.isPresent() ? ServerProbe.probe(found.get().toObserve(target), own, network) : status;
        }
    }

    /** Uses the tunnel of an open connection, unless a login to another node could make that tunnel ask a question. */
    private static SharedTunnel shareOf(Tunnel tunnel) {
        return tunnel instanceof Tunnel.Ssh ssh && ssh.logsInToNodes()
                ? SharedTunnel.open(tunnel, TunnelPrompts.NONE)
                : SharedTunnel.join(tunnel);
    }

    private static Obstacle obstacleOf(Lookup lookup) {
        return switch (lookup) {
            case Lookup.Found(Tokens tokens) -> tokens.observer().isNone() ? Obstacle.TOKEN : Obstacle.WRONG_TOKEN;
            case Lookup.NeedsPassphrase(boolean isNew) -> isNew ? Obstacle.TOKEN : Obstacle.PASSPHRASE;
            case Lookup.Failed _ -> Obstacle.KEYRING;
        };
    }

    /** Tells a tunnel that has failed from a server that does not answer behind a working tunnel. */
    static ServerStatus unreachable(Problem reason) {
        String code = reason.code().equals("tunnel.output") && reason.parts().getFirst() instanceof Problem cause
                ? cause.code()
                : reason.code();
        if (LOGIN_CODES.contains(code)) {
            return new NotChecked(Obstacle.SSH_LOGIN);
        }
        return code.startsWith("tunnel.") && !code.equals("tunnel.ssh.forward.failed")
                ? new ServerStatus.TunnelFailed(reason)
                : new ServerStatus.Unreachable(reason);
    }
}
