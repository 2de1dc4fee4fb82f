package io.ticketing.server.config;

import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.secret.SecretName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns what was said into a configuration, and collects what cannot be followed. */
final class StatementCheck {
    private static final Stated DEFAULT_LISTENER =
            new Stated("0.3=127.0.0.1:" + HostPort.DEFAULT_CLIENT_PORT, "the default");

    /** Of wire 0.4. Source: {@code docs/wire.md}. */
    private static final int SHORTEST_TOKEN_BYTES = 16;

    private final Statements statements;
    private final TokenStatements tokens;
    private final Optional<IdentityFingerprint> identity;
    private final Optional<StatedCluster> cluster;
    private final List<ConfigProblem> problems;

    StatementCheck(
            Statements statements,
            TokenStatements tokens,
            Optional<IdentityFingerprint> identity,
            Optional<StatedCluster> cluster,
            List<ConfigProblem> problems) {
        this.statements = statements;
        this.tokens = tokens;
        this.identity = identity;
        this.cluster = cluster;
        this.problems = problems;
    }

    /** The configuration, to be used only if there are no problems. Empty when there are. */
    Optional<ServerConfig> check() {
        List<Listener> listeners = listeners();
        LockLimits limits = limits();
        boolean debug = statements.debug().map(this::debug).orElse(false);
        Optional<HostPort> observer = observer(listeners);
        Optional<TlsFiles> tls = new TlsCheck(statements.tls(), problems).check();
        Optional<HostPort> metrics = new MetricsCheck(statements.metrics(), listeners, observer, problems).check();
        Optional<PeerTls> peerTls = cluster.flatMap(_ -> peerTls(tls));
        return problems.isEmpty()
                ? Optional.of(new ServerConfig(
                        listeners,
                        observer,
                        limits,
                        tokens.client().orElseThrow(),
                        tokens.observer().orElseThrow(),
                        identity,
                        cluster.map(place -> place.observedAt(observer).withPeerTls(peerTls)),
                        tls,
                        metrics,
                        debug))
                : Optional.empty();
    }

    private Optional<PeerTls> peerTls(Optional<TlsFiles> own) {
        return new PeerTlsCheck(statements.cluster().raftTlsCa(), statements.tls(), problems).check(own);
    }

    private List<Listener> listeners() {
        List<Listener> listeners = new ArrayList<>();
        for (Stated one : statements.listen()) {
            listener(one).ifPresent(listener -> addListener(listeners, listener, one));
        }
        cluster.ifPresentOrElse(place -> addOwn(listeners, place), () -> addDefault(listeners));
        return listeners;
    }

    private void addDefault(List<Listener> listeners) {
        if (statements.listen().isEmpty()) {
            listener(DEFAULT_LISTENER).ifPresent(listener -> addListener(listeners, listener, DEFAULT_LISTENER));
        }
    }

    /** A node listens at its own address on every wire of its cluster, unless it is told another one for that wire. */
    private void addOwn(List<Listener> listeners, StatedCluster place) {
        for (PeerList list : place.membership().lists()) {
            if (listeners.stream().noneMatch(listener -> listener.wire() == list.wire())) {
                addListener(
                        listeners, new Listener(list.wire(), place.membership().own(list)), list.stated());
            }
        }
        checkOpenness(listeners, place);
    }

    /** Its peers are as close as its clients: the log's port knows no token. */
    private void checkOpenness(List<Listener> listeners, StatedCluster place) {
        if (tokens.client().filter(ClientToken::isNone).isEmpty()) {
            return;
        }
        Stream.concat(listeners.stream().map(Listener::address), place.ownAddresses())
                .filter(address -> !Loopback.is(address))
                .findFirst()
                .ifPresent(open -> problems.add(place.membership()
                        .self()
                        .problem("Without a client token a cluster is for this machine only, and " + open
                                + " of this node is open to others; use loopback addresses, or "
                                + howToGive(SecretName.CLIENT_TOKEN) + ".")));
    }

    private Optional<Listener> listener(Stated stated) {
        try {
            return Optional.of(ListenerText.parse(stated.value()));
        } catch (IllegalArgumentException unreadable) {
            problems.add(stated.problem(String.valueOf(unreadable.getMessage())));
            return Optional.empty();
        }
    }

    private void addListener(List<Listener> listeners, Listener listener, Stated stated) {
        tokens.client().ifPresent(token -> checkToken(token, listener, stated));
        cluster.ifPresent(place -> checkWire(place, listener, stated));
        if (listener.address().port() != 0 && listeners.stream().anyMatch(listener::sharesAddressWith)) {
            problems.add(stated.problem(
                    "The address " + listener.address() + " is named twice; give each listener its own port."));
        }
        listeners.add(listener);
    }

    private void checkToken(ClientToken token, Listener listener, Stated stated) {
        if (cluster.isEmpty() && token.isNone() && !Loopback.is(listener.address())) {
            problems.add(stated.problem("Without a client token only this machine may connect, and "
                    + listener.address() + " is open to others; listen on 127.0.0.1, or "
                    + howToGive(SecretName.CLIENT_TOKEN) + "."));
        }
        if (listener.wire() == WireVersion.V0_4 && !token.isNone() && token.bytes().length < SHORTEST_TOKEN_BYTES) {
            problems.add(stated.problem("Clients of wire 0.4 refuse a client token of less than " + SHORTEST_TOKEN_BYTES
                    + " bytes; give a longer one."));
        }
    }

    private void checkWire(StatedCluster place, Listener listener, Stated stated) {
        if (!place.config().self().clients().containsKey(listener.wire())) {
            String wire = listener.wire().label();
            problems.add(stated.problem("The peers are not named for clients of wire " + wire + "; add "
                    + ClusterFlags.PEERS + " " + wire + "=..., or leave the listener out."));
        }
    }

    private static String howToGive(SecretName name) {
        return "set " + name.variable() + " or " + name.fileOption();
    }

    private Optional<HostPort> observer(List<Listener> listeners) {
        if (statements.observer().isPresent()) {
            return observer(statements.observer().get());
        }
        return cluster.map(StatedCluster::ownFirst)
                .or(() -> listeners.stream().findFirst().map(Listener::address))
                .map(StatementCheck::observerBeside);
    }

    private Optional<HostPort> observer(Stated stated) {
        if (stated.isOff()) {
            return Optional.empty();
        }
        try {
            HostPort address =
                    HostPort.parse(stated.value(), HostPort.DEFAULT_CLIENT_PORT + HostPort.OBSERVER_PORT_OFFSET);
            boolean isWithoutToken =
                    tokens.observer().filter(ObserverToken::isNone).isPresent();
            if (isWithoutToken && !Loopback.is(address)) {
                problems.add(stated.problem("Without an observer token only this machine may look, and " + address
                        + " is open to others; name 127.0.0.1:" + address.port() + " or off, or "
                        + howToGive(SecretName.OBSERVER_TOKEN) + "."));
            }
            return Optional.of(address);
        } catch (IllegalArgumentException unreadable) {
            problems.add(stated.problem(unreadable.getMessage() + " Name a port, host:port, or off."));
            return Optional.empty();
        }
    }

    /** The convention, on loopback: a client port that others reach does not open the observer port to them. */
    private static HostPort observerBeside(HostPort client) {
        HostPort local = Loopback.is(client) ? client : new HostPort("127.0.0.1", client.port());
        boolean isFree = client.port() == 0 || client.port() + HostPort.OBSERVER_PORT_OFFSET > 65_535;
        return isFree ? local.withPort(0) : local.observerByConvention();
    }

    private LockLimits limits() {
        return new LockLimits(
                limit(LimitName.WAITERS_PER_KEY),
                limit(LimitName.WAITERS),
                limit(LimitName.KEYS),
                limit(LimitName.CONNECTIONS),
                limit(LimitName.PIPELINED_PER_CONNECTION));
    }

    private int limit(LimitName name) {
        Stated stated = statements.limits().get(name);
        int standard = name.of(LockLimits.DEFAULT);
        return stated == null ? standard : number(name, stated, standard);
    }

    private int number(LimitName name, Stated stated, int standard) {
        try {
            int value = Integer.parseInt(stated.value().replace("_", ""));
            if (value >= 1) {
                return value;
            }
        } catch (NumberFormatException notANumber) {
            // said below, with the range
        }
        problems.add(stated.problem("The limit " + name.text() + " is a whole number from 1 to " + Integer.MAX_VALUE
                + ", not \"" + stated.value() + "\"; the default is " + standard + "."));
        return standard;
    }

    private boolean debug(Stated stated) {
        boolean isOn = stated.isOn() || stated.value().equals("1");
        if (!isOn && !stated.isOff() && !stated.value().equals("0")) {
            problems.add(stated.problem("This is 0 or 1, not \"" + stated.value() + "\"."));
        }
        return isOn;
    }
}
