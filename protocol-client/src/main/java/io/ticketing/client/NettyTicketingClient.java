package io.ticketing.client;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.ticketing.net.BriefPolling;
import io.ticketing.net.EventLoops;
import io.ticketing.net.PolledFuture;
import io.ticketing.net.Route;
import io.ticketing.net.RoutedDialer;
import io.ticketing.problem.Problem;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The implementation of {@link TicketingClient}. It has its own event loop, sends requests over one connection at a
 * time, and detects the protocol version from the server's first bytes. In a cluster it sends requests to the leader,
 * and listens to all nodes for leader changes.
 *
 * <p>The table shows what happens to a request. A request is <i>in doubt</i> once an attempt was sent, got no reply,
 * and may have been executed. From then on only a success is certain, so each outcome that is marked * is reported as
 * unknown instead. The letters are the opcodes of the replies; see {@code docs/wire.md}.
 *
 * <table>
 * <caption>What happens to a request</caption>
 * <tr><th>Request</th><th>Situation</th><th>Result</th></tr>
 * <tr><td>any</td><td>The request is invalid in this protocol version, exceeds {@code maxInFlight}, or its owner is in
 *     use.</td><td>It is refused.</td></tr>
 * <tr><td>any</td><td>There is no connection, and time is left.</td><td>It waits for a connection.</td></tr>
 * <tr><td>any</td><td>There is no connection, and its time is over.</td><td>It is refused* because there is no
 *     connection, no active node or no leader.</td></tr>
 * <tr><td>acquire</td><td>The reply is A.</td><td>It is granted.</td></tr>
 * <tr><td>acquire</td><td>The reply is T or B.</td><td>It ends as timed out* or busy*.</td></tr>
 * <tr><td>release</td><td>The reply is R.</td><td>It ends as released.</td></tr>
 * <tr><td>release</td><td>The reply is N.</td><td>It ends as not current*.</td></tr>
 * <tr><td>acquire</td><td>The connection is lost, wait is left, and retries are on.</td><td>It is in doubt, and is
 *     resent with the same owner and the remaining wait.</td></tr>
 * <tr><td>release</td><td>The connection is lost, time is left, and retries are on.</td><td>It is in doubt, and is
 *     resent. Its time restarts at the first such loss, so time is always left then.</td></tr>
 * <tr><td>any</td><td>The connection is lost in any other case.</td><td>The outcome is unknown.</td></tr>
 * <tr><td>any</td><td>Wire 0.3: the reply is E with not_active or no_leader.</td><td>It is handled like a lost
 *     connection, but is not in doubt if the node has answered nothing on this connection. If it is not retried, it is
 *     refused* with that reason.</td></tr>
 * <tr><td>any</td><td>Wire 0.3: the reply is M, and retries are on.</td><td>It is resent to the configured address at
 *     which the leader is expected, or else to each configured address in turn. It is not in doubt if the node has
 *     answered nothing on this connection.</td></tr>
 * <tr><td>any</td><td>The reply is M, and retries are off. Or all addresses have answered M with the same leader, for
 *     5 s or until the request's time is over.</td><td>It ends as moved*. On wire 0.4 it is refused* instead if the
 *     client knows no address of the leader.</td></tr>
 * <tr><td>any</td><td>The reply is E with auth_failed, the certificate is rejected, or the peer is not a Ticketing
 *     server.</td><td>It was not executed. If retries are on, it is sent to the next node. Once a majority of the
 *     addresses fail in this way, the client is rejected, and tries again every 5 s.</td></tr>
 * <tr><td>acquire</td><td>The client is rejected.</td><td>It is refused* at once.</td></tr>
 * <tr><td>release</td><td>The client is rejected.</td><td>If retries are on, it waits until its time is over, and the
 *     client tries about every second meanwhile. Then it is refused*.</td></tr>
 * <tr><td>any</td><td>No reply arrives within the wait and the grace period, but other data arrived in the grace
 *     period.</td><td>The outcome is unknown, and a grant that arrives later is released. If retries are on, a release
 *     first waits a second grace period, in case the connection fell silent later.</td></tr>
 * <tr><td>any</td><td>No reply arrives within the wait and the grace period, and nothing else arrived in the grace
 *     period.</td><td>The connection counts as lost.</td></tr>
 * <tr><td>acquire</td><td>The server sends nothing for 50 s, although it was sent a request that tests whether it
 *     is alive.</td><td>The connection counts as lost.</td></tr>
 * <tr><td>any</td><td>The server's name no longer has the connection's IP address, and the server does not answer a
 *     test request within 3 s.</td><td>The connection counts as lost.</td></tr>
 * <tr><td>any</td><td>Wire 0.4: the reply is I.</td><td>The outcome is unknown. If retries are on, a release is in
 *     doubt instead, and is resent after 50 ms.</td></tr>
 * <tr><td>any</td><td>Wire 0.4: the reply is M, and retries are on.</td><td>It was not executed, and is resent as on
 *     wire 0.3. The old connection closes when its other requests are answered, or after 200 ms.</td></tr>
 * <tr><td>any</td><td>Wire 0.4: the reply is E with not_active or no_leader, or M without a leader. Time is left, and
 *     retries are on.</td><td>It was not executed, and is resent after 50 ms. After a second without any other answer,
 *     it is sent to the next node.</td></tr>
 * <tr><td>any</td><td>Wire 0.4: the reply is E in any other case.</td><td>It is
 *     refused* with that reason, and is not resent. A release with the token of another set ends as
 *     {@link ReleaseOutcome.OtherKeySet}.</td></tr>
 * <tr><td>any</td><td>Another node announces a new leader.</td><td>The client switches
 *     to that leader. The request is in doubt if the old node does not answer it within 200 ms.</td></tr>
 * <tr><td>acquire</td><td>The client is closed before the request was sent.</td><td>It is refused* as closed.</td></tr>
 * <tr><td>acquire</td><td>The client is closed after the request was sent.</td><td>The outcome is unknown, and a grant
 *     that still arrives is released.</td></tr>
 * <tr><td>release</td><td>The client is closed.</td><td>It goes on for up to 5 s. After that it is refused*,
 *     or the outcome is unknown if it was sent.</td></tr>
 * </table>
 */
public final class NettyTicketingClient implements TicketingClient {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final ClientOptions options;
    private final Route route;
    private final Optional<Path> tokenFile;
    private final CredentialSource credentials;
    private final ClientRuntime runtime;
    private final Runnable shutdown;
    private final Runnable awaitShutdown;
    private final Dispatcher dispatcher;
    private final AtomicInteger acquiresInFlight = new AtomicInteger();
    private final BriefPolling polling = new BriefPolling(System::nanoTime);
    private final AtomicBoolean closed = new AtomicBoolean();

    private NettyTicketingClient(
            ClientOptions options,
            Route route,
            Optional<Path> tokenFile,
            Credentials first,
            Optional<NodeFinder> finder,
            ClientRuntime runtime,
            Runnable shutdown,
            Runnable awaitShutdown) {
        this.options = options;
        this.route = route;
        this.tokenFile = tokenFile;
        this.credentials = new CredentialSource(runtime, options.tls(), tokenFile, first);
        this.runtime = runtime;
        this.shutdown = shutdown;
        this.awaitShutdown = awaitShutdown;
        this.dispatcher = new Dispatcher(runtime, options, credentials, finder);
    }

    /**
     * Opens a client and returns at once. The client connects in the background, and reconnects until it is closed.
     */
    public static NettyTicketingClient open(ClientOptions options) {
        return open(options, Route.DIRECT);
    }

    /** Opens a client like {@link #open(ClientOptions)}, which makes all its connections along the route. */
    public static NettyTicketingClient open(ClientOptions options, Route route) {
        return open(options, route, Optional.empty());
    }

    /**
     * Opens a client like {@link #open(ClientOptions, Route)}, which takes its client token from a file and not from
     * the options. It reads the file again whenever it reconnects.
     */
    public static NettyTicketingClient open(ClientOptions options, Route route, Path tokenFile) {
        return open(options, route, Optional.of(tokenFile));
    }

    /** Opens a client like {@link #open(ClientOptions, Route)}, for which the address of any one node of a cluster is enough. */
    public static NettyTicketingClient open(ClientOptions options, Route route, NodeFinder finder) {
        return open(options, route, Optional.empty(), Credentials.read(options, Optional.empty()), Optional.of(finder));
    }

    /**
     * Opens another client like this one, but without a connection listener or a {@link NodeFinder}. This client may be closed. The new client
     * starts with the token and the certificates that this one has read last, so the call waits for no file, and works
     * even if a file is gone or was a pipe. Any thread may call this method.
     */
    public NettyTicketingClient openAnother() {
        return open(options.withOnConnection(ignored -> {}), route, tokenFile, credentials.current(), Optional.empty());
    }

    private static NettyTicketingClient open(ClientOptions options, Route route, Optional<Path> tokenFile) {
        return open(options, route, tokenFile, Credentials.read(options, tokenFile), Optional.empty());
    }

    private static NettyTicketingClient open(
            ClientOptions options,
            Route route,
            Optional<Path> tokenFile,
            Credentials first,
            Optional<NodeFinder> finder) {
        LoneCallerStrategy strategy = new LoneCallerStrategy(System::nanoTime);
        EventLoopGroup group = EventLoops.single("ticketing-client", strategy);
        SingleThreadEventLoop loop = (SingleThreadEventLoop) group.next();
        strategy.watchTasks(() -> loop.pendingTasks() > 0);
        ClientRuntime runtime = new ClientRuntime(
                loop,
                new RoutedDialer(route)::dial,
                System::nanoTime,
                read -> new DefaultThreadFactory("ticketing-credentials", true)
                        .newThread(read)
                        .start(),
                strategy::track);
        NettyTicketingClient client = new NettyTicketingClient(
                options, route, tokenFile, first, finder, runtime, () -> shutDown(group), () -> awaitShutdown(group));
        loop.execute(client.dispatcher::connect);
        client.openStandbyConnections();
        return client;
    }

    /** Connects to all nodes, so that the client leaves a silent leader as soon as another node announces a new one. */
    void openStandbyConnections() {
        runtime.loop().execute(dispatcher::openStandbyConnections);
    }

    /**
     * Opens a client on the given runtime.
     *
     * @param shutdown runs on the loop when the client has closed its connections
     * @param awaitShutdown runs on each thread that calls {@link #close}
     */
    static NettyTicketingClient open(
            ClientOptions options,
            Optional<Path> tokenFile,
            Optional<NodeFinder> finder,
            ClientRuntime runtime,
            Runnable shutdown,
            Runnable awaitShutdown) {
        NettyTicketingClient client = new NettyTicketingClient(
                options,
                Route.DIRECT,
                tokenFile,
                Credentials.read(options, tokenFile),
                finder,
                runtime,
                shutdown,
                awaitShutdown);
        runtime.loop().execute(client.dispatcher::connect);
        return client;
    }

    private static void shutDown(EventLoopGroup group) {
        var unused = group.shutdownGracefully(0, 2, TimeUnit.SECONDS);
    }

    /** Waits for the end of the event loop, unless this is the loop's own thread, which would wait for itself. */
    private static void awaitShutdown(EventLoopGroup group) {
        if (!group.next().inEventLoop()) {
            group.terminationFuture()
                    .awaitUninterruptibly(Closing.LIMIT.plusSeconds(3).toMillis());
        }
    }

    @Override
    public CompletableFuture<AcquireOutcome> acquire(AcquireRequest request, WireTap tap) {
        long now = runtime.now();
        long waitNanos = request.waitSeconds() * NANOS_PER_SECOND;
        long timeoutNanos = Math.max(waitNanos, options.connectPatience().toNanos());
        PendingAcquire acquire = new PendingAcquire(request, tap, now + waitNanos, now + timeoutNanos);
        Optional<Refusal> problem = RequestRules.validate(request).or(this::reserveInFlightSlot);
        if (problem.isPresent()) {
            acquire.refuse(problem.get());
            return acquire.future.copy();
        }
        // Decrement before the caller sees the outcome, so that the caller's next acquire is within the limit.
        CompletableFuture<AcquireOutcome> outcome =
                acquire.future.whenComplete((ended, failure) -> acquiresInFlight.decrementAndGet());
        return submit(acquire, outcome);
    }

    private Optional<Refusal> reserveInFlightSlot() {
        if (acquiresInFlight.incrementAndGet() <= options.maxInFlight()) {
            return Optional.empty();
        }
        acquiresInFlight.decrementAndGet();
        return Optional.of(
                new Refusal(Refusal.Reason.TOO_MANY_IN_FLIGHT, Problem.of("inflight", options.maxInFlight())));
    }

    /**
     * Sends the release regardless of {@code maxInFlight}, because the acquires in flight may be waiting for this key.
     */
    @Override
    public CompletableFuture<ReleaseOutcome> release(ReleaseRequest request, WireTap tap) {
        PendingRelease release = new PendingRelease(request, tap, runtime.now(), options.releasePatience());
        return submit(release, release.future);
    }

    /** Returns a copy of the outcome, so that a caller who completes or cancels it does not affect the request. */
    private <T> CompletableFuture<T> submit(PendingRequest pending, CompletableFuture<T> outcome) {
        CompletableFuture<T> copy = new PolledFuture<>(polling);
        // This comes first, because a thread that adds a stage to a completing future may run the loop's stages too.
        var unused = outcome.thenAccept(copy::complete);
        try {
            runtime.loop().execute(() -> {
                runtime.onRequest().accept(pending.future());
                dispatcher.submit(pending);
            });
        } catch (RejectedExecutionException loopHasEnded) {
            pending.refuse(Dispatcher.closed());
        }
        return copy;
    }

    @Override
    public ConnectionState connection() {
        return dispatcher.connection();
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            runtime.loop().execute(() -> dispatcher.close(shutdown));
        }
        awaitShutdown.run();
    }
}
