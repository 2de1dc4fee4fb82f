package io.ticketing.client;

import io.netty.channel.EventLoopGroup;
import io.ticketing.net.EventLoops;
import io.ticketing.net.TcpDialer;
import io.ticketing.problem.Problem;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The client over one working connection at a time, of either wire, on one event loop of its own. It speaks what the server's first
 * bytes tell. Of a cluster it keeps to the node that leads, and hears from all of them which that is.
 *
 * <p>What becomes of a request, by what is known of its last try. "May have acted" means that an earlier or this try was
 * sent, has no reply, and is not known to have done nothing; from then on only a success is certain, and each ending in
 * this table that is marked * is unknown instead.
 *
 * <table>
 * <caption>Transitions</caption>
 * <tr><th>request</th><th>situation</th><th>then</th></tr>
 * <tr><td>any</td><td>breaks a rule of the wire, is one acquire too many, or the owner is in use</td><td>refused</td></tr>
 * <tr><td>any</td><td>no connection, time left</td><td>waits for one</td></tr>
 * <tr><td>any</td><td>no connection, time over</td><td>refused*: no connection, not active or no leader</td></tr>
 * <tr><td>acquire</td><td>A</td><td>granted</td></tr>
 * <tr><td>acquire</td><td>T or B</td><td>timed out* or busy*: an earlier try may hold the key</td></tr>
 * <tr><td>release</td><td>R</td><td>released</td></tr>
 * <tr><td>release</td><td>N</td><td>not current*: an earlier try may have released it</td></tr>
 * <tr><td>acquire</td><td>connection lost, wait left, retry on</td><td>may have acted; sent again with the same owner and
 *     what is left of the wait</td></tr>
 * <tr><td>release</td><td>connection lost, time left, retry on</td><td>may have acted; sent again. Its time starts
 *     anew at the first such loss, so there is always time left then</td></tr>
 * <tr><td>any</td><td>connection lost, otherwise</td><td>unknown</td></tr>
 * <tr><td>any</td><td>0.3: E not_active or no_leader</td><td>as with a lost connection, but has not acted if the node answered
 *     nothing on this connection before; without another try refused* with that reason</td></tr>
 * <tr><td>any</td><td>0.3: M to an address of the list, retry on</td><td>sent again there; has not acted if the node answered
 *     nothing on this connection before</td></tr>
 * <tr><td>any</td><td>0.3: M, otherwise</td><td>moved*</td></tr>
 * <tr><td>any</td><td>E auth_failed, a refused certificate, or no Ticketing server</td><td>has not acted; with retry on it is
 *     sent to the next node. When that is so at most addresses: refused*, and so are all later ones</td></tr>
 * <tr><td>any</td><td>no reply within wait and grace, though something came in the grace period</td><td>unknown; a grant that still comes
 *     is given back. With retry on, a release first waits a second grace period, in case the connection fell silent later</td></tr>
 * <tr><td>any</td><td>no reply within wait and grace, and nothing else came in the grace period</td><td>the connection counts as
 *     lost</td></tr>
 * <tr><td>acquire</td><td>the server says nothing for 50 s, although it was sent a probe</td><td>the connection counts as lost</td></tr>
 * <tr><td>any</td><td>0.4: I</td><td>unknown</td></tr>
 * <tr><td>any</td><td>0.4: M to an address of the list</td><td>has not acted; sent again there. The connection ends when
 *     the others on it have their answers, or 200 ms later</td></tr>
 * <tr><td>any</td><td>0.4: E not_active or no_leader, or M without a slot; time left, retry on</td><td>has not acted;
 *     sent again 50 ms later. After a second without any other answer, to the next node</td></tr>
 * <tr><td>any</td><td>0.4: E, or M to a slot that is none of the list</td><td>refused* with that reason, not sent again;
 *     a release with a token of another set: other key set</td></tr>
 * <tr><td>any</td><td>another node says that the leader changed to an address of the list</td><td>goes there; may have acted
 *     if the node that was asked does not answer within 200 ms</td></tr>
 * <tr><td>any</td><td>client closed, never sent</td><td>refused*: closed</td></tr>
 * <tr><td>any</td><td>client closed, sent</td><td>unknown</td></tr>
 * </table>
 */
public final class NettyTicketingClient implements TicketingClient {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final ClientOptions options;
    private final ClientRuntime runtime;
    private final Runnable shutdown;
    private final Dispatcher dispatcher;
    private final AtomicInteger withoutOutcome = new AtomicInteger();
    private final AtomicBoolean closed = new AtomicBoolean();

    private NettyTicketingClient(ClientOptions options, ClientRuntime runtime, Runnable shutdown) {
        this.options = options;
        this.runtime = runtime;
        this.shutdown = shutdown;
        this.dispatcher = new Dispatcher(runtime, options);
    }

    /**
     * Opens a client and returns at once. The client connects in the background, and reconnects until it is closed or
     * rejected.
     */
    public static NettyTicketingClient open(ClientOptions options) {
        EventLoopGroup group = EventLoops.single("ticketing-client");
        ClientRuntime runtime = new ClientRuntime(group.next(), new TcpDialer()::dial, System::nanoTime);
        NettyTicketingClient client = open(options, runtime, () -> shutDown(group, runtime));
        client.openStandbyConnections();
        return client;
    }

    /** Connects to all nodes, so that the client leaves a silent leader as soon as another node announces a new one. */
    void openStandbyConnections() {
        runtime.loop().execute(dispatcher::openStandbyConnections);
    }

    /** Opens a client on the given runtime. Closing the client runs {@code shutdown}. */
    static NettyTicketingClient open(ClientOptions options, ClientRuntime runtime, Runnable shutdown) {
        NettyTicketingClient client = new NettyTicketingClient(options, runtime, shutdown);
        runtime.loop().execute(client.dispatcher::connect);
        return client;
    }

    /**
     * Shuts the event loop down and waits for it, unless this is the loop's own thread, which would wait for itself.
     */
    private static void shutDown(EventLoopGroup group, ClientRuntime runtime) {
        var ended = group.shutdownGracefully(0, Duration.ofSeconds(2).toMillis(), TimeUnit.MILLISECONDS);
        if (!runtime.loop().inEventLoop()) {
            ended.awaitUninterruptibly(3, TimeUnit.SECONDS);
        }
    }

    @Override
    public CompletableFuture<AcquireOutcome> acquire(AcquireRequest request, WireTap tap) {
        long now = runtime.now();
        long waitNanos = request.waitSeconds() * NANOS_PER_SECOND;
        long timeoutNanos = Math.max(waitNanos, options.connectPatience().toNanos());
        PendingAcquire acquire = new PendingAcquire(request, tap, now + waitNanos, now + timeoutNanos);
        Optional<Refusal> problem = RequestRules.problemOf(request).or(this::takePlaceInFlight);
        if (problem.isPresent()) {
            acquire.refuse(problem.get());
            return acquire.future.copy();
        }
        // Decrement before the caller sees the outcome, so that the caller's next acquire is within the limit.
        CompletableFuture<AcquireOutcome> outcome =
                acquire.future.whenComplete((ended, failure) -> withoutOutcome.decrementAndGet());
        submit(acquire);
        return outcome.copy();
    }

    private Optional<Refusal> takePlaceInFlight() {
        if (withoutOutcome.incrementAndGet() <= options.maxInFlight()) {
            return Optional.empty();
        }
        withoutOutcome.decrementAndGet();
        return Optional.of(
                new Refusal(Refusal.Reason.TOO_MANY_IN_FLIGHT, Problem.of("inflight", options.maxInFlight())));
    }

    /**
     * Sends the release regardless of {@code maxInFlight}, because the acquires in flight may be waiting for this key.
     */
    @Override
    public CompletableFuture<ReleaseOutcome> release(ReleaseRequest request, WireTap tap) {
        PendingRelease release = new PendingRelease(request, tap, runtime.now(), options.releasePatience());
        submit(release);
        return release.future.copy();
    }

    private void submit(Pending pending) {
        try {
            runtime.loop().execute(() -> dispatcher.dispatch(pending));
        } catch (RejectedExecutionException loopHasEnded) {
            pending.refuse(Dispatcher.closed());
        }
    }

    @Override
    public ConnectionState connection() {
        return dispatcher.connection();
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            runtime.loop().execute(dispatcher::close);
            shutdown.run();
        }
    }
}
