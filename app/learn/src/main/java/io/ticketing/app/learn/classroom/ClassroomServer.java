package io.ticketing.app.learn.classroom;

import io.ticketing.app.operations.action.StartFailure;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An embedded server for a classroom, which speaks protocol version 0.3, and the web page on which learners join it.
 * Neither has authentication or TLS. The server shares no locks with the console's sandbox server, and its observer
 * port is always on loopback. This class is thread-safe; starting and closing block.
 */
public final class ClassroomServer implements AutoCloseable {
    /** A port that is easy to read from a projector and to type. */
    public static final int PAGE_PORT = 7777;

    private static final Logger LOG = LoggerFactory.getLogger(ClassroomServer.class);

    /**
     * The limits are small because strangers may reach the server. They also keep each queue short enough that
     * observers receive all its waiters.
     */
    private static final LockLimits LIMITS = new LockLimits(200, 1_000, 1_000, 1_000, 16);

    private final TicketingServer server;
    private final ClassRoster roster;
    private final ObserverClient observer;
    private final WebLearners learners;
    private final ClassWebPort webPort;
    private final HostPort page;

    private ClassroomServer(TicketingServer server, HostPort preferredPage, LongSupplier nanoTime) throws IOException {
        this.server = server;
        this.roster = new ClassRoster();
        this.learners = new WebLearners(roster, address(), nanoTime, new SecureRandom());
        this.webPort = new ClassWebPort(new ClassSite(learners));
        try {
            this.page = webPort.open(preferredPage);
        } catch (IOException cannot) {
            webPort.close();
            server.close();
            throw new ProblemException(StartFailure.on(preferredPage.host(), cannot.toString()));
        }
        this.observer = ObserverClient.start(
                ObserverOptions.to(server.observerAddress().orElseThrow(), "class"),
                ObserverSubscription.EVERYTHING.withQueuesOf(Set.of(ClassRoster.KEY)),
                roster::onSignal);
    }

    /**
     * Starts the web page on this local address, or on a free port if that one is taken. The lock server gets a free
     * port of the same host.
     *
     * @throws IOException if the server cannot start
     */
    public static ClassroomServer start(HostPort page, LongSupplier nanoTime) throws IOException {
        String host = page.host();
        List<Listener> listeners = List.of(new Listener(WireVersion.V0_3, new HostPort(host, 0)));
        ServerConfig config =
                new ServerConfig(listeners, Optional.of(HostPort.DEFAULT.withPort(0)), LIMITS, ClientToken.NONE);
        return switch (TicketingServer.start(config)) {
            case StartOutcome.Started(TicketingServer started) -> new ClassroomServer(started, page, nanoTime);
            case StartOutcome.Failed(String problem, boolean _) ->
                throw new ProblemException(StartFailure.on(host, problem));
        };
    }

    /** Returns this machine's IPv4 addresses other than loopback, private ones first. It sends no network traffic. */
    public static List<String> networkHosts() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                    .sorted(Comparator.comparing(address -> !address.isSiteLocalAddress()))
                    .map(InetAddress::getHostAddress)
                    .toList();
        } catch (SocketException noInterfaces) {
            return List.of();
        }
    }

    /** Returns the address that learners open in a browser. */
    public URI page() {
        return URI.create("http://" + page);
    }

    /** Returns the address that lock clients connect to. */
    public HostPort address() {
        return server.addresses().getFirst().address();
    }

    /** Returns the learners who have joined. */
    public ClassRoster roster() {
        return roster;
    }

    /**
     * Releases the grant with this token for the teacher, and waits for the reply. If the key has passed to another
     * learner in the meantime, that learner keeps it.
     *
     * @return whether the grant is known to have ended
     */
    public boolean forceRelease(long fencingToken) {
        ClientOptions options = ClientOptions.to(address())
                .withWire(Optional.of(WireVersion.V0_3))
                .withoutRetry();
        try (TicketingClient client = NettyTicketingClient.open(options)) {
            ReleaseOutcome outcome = client.release(new ReleaseRequest(KeySet.of(ClassRoster.KEY), fencingToken))
                    .join();
            return switch (outcome.type()) {
                case RELEASED -> {
                    roster.recordForceRelease(fencingToken);
                    yield true;
                }
                case NOT_CURRENT -> true;
                case OTHER_KEY_SET, MOVED, REFUSED, UNKNOWN -> {
                    LOG.warn("The force release in the class failed: {}", outcome);
                    yield false;
                }
            };
        }
    }

    @Override
    public void close() {
        webPort.close();
        learners.close();
        observer.close();
        server.close();
    }
}
