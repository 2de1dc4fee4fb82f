package io.ticketing.client;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ScheduledFuture;
import io.ticketing.net.ConnectFailure;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.TlsSetup;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps one connection open, and reconnects when it is lost. Use it only on the client's event loop. */
final class Reconnector implements SessionEvents {
    private static final Logger LOG = LoggerFactory.getLogger(Reconnector.class);
    private static final Problem CIRCLE = Problem.of("leader.circle");

    private final ClientRuntime runtime;
    private final ClientOptions options;
    private final TlsSetup tls;
    private final AddressRotation rotation;
    private final RejectionTracker tracker;
    private final SessionEvents listener;
    private Backoff backoff = Backoff.NONE;
    private HostPort target;
    private int attempt;
    private int earlierFailedRounds;
    private int redirectsInARow;
    private long readyNanos;
    private long reads;
    private volatile ConnectionState state;
    private @Nullable Session session;
    private @Nullable Future<?> dialling;
    private @Nullable Channel channel;
    private @Nullable ScheduledFuture<?> nextTry;

    /**
     * Creates a reconnector that is not connected yet.
     *
     * @param addresses the addresses to connect to, which are some or all of those in the options
     */
    Reconnector(
            ClientRuntime runtime,
            ClientOptions options,
            TlsSetup tls,
            List<HostPort> addresses,
            SessionEvents listener) {
        this.runtime = runtime;
        this.options = options;
        this.tls = tls;
        this.rotation = new AddressRotation(addresses);
        this.tracker = new RejectionTracker(options.addresses());
        this.listener = listener;
        this.target = rotation.current();
        this.state = new ConnectionState.Connecting(target, 1);
    }

    ConnectionState state() {
        return state;
    }

    boolean isClosed() {
        return state instanceof ConnectionState.Closed;
    }

    @Nullable
    Session session() {
        return session;
    }

    /**
     * Returns the reason for which a node has rejected the client, if one has done so since the last connection that
     * lasted a second or more.
     */
    Optional<Refusal> nodeRejection() {
        return tracker.any();
    }

    void connect() {
        if (isClosed()) {
            return;
        }
        target = rotation.current();
        attempt++;
        changeState(new ConnectionState.Connecting(target, attempt));
        if (tls instanceof TlsSetup.Broken broken) {
            ended(new SessionEnd.Rejected(new Refusal(Refusal.Reason.TLS, broken.problem())), List.of());
        } else {
            dial();
        }
    }

    private void dial() {
        Duration timeout = ConnectTimeout.of(attempt, rotation.size(), options.handshakeTimeout());
        long startNanos = runtime.now();
        Future<?> dialled =
                runtime.dialer().dial(runtime.loop(), target, failedRounds(), timeout, new Initializer(timeout));
        dialling = dialled;
        var unused = dialled.addListener(result -> dialled(result, startNanos));
    }

    /**
     * Returns how many times all nodes have been tried without success. The count selects which IP address of a host is
     * tried first. A working connection does not reset the count, so the address that worked stays first.
     */
    private int failedRounds() {
        return earlierFailedRounds + (attempt - 1) / rotation.size();
    }

    /**
     * Switches to a new leader if it is among the configured addresses. The current connection closes when its
     * outstanding replies have arrived, or after a short delay. If the client is waiting to reconnect, it connects at
     * once, because the delay was caused by nodes that were not the leader.
     */
    void follow(String leader) {
        if (!rotation.prefer(leader)) {
            return;
        }
        if (session != null && !target.isWrittenAs(leader)) {
            session.leaveFor(leader);
        } else if (nextTry != null && nextTry.cancel(false)) {
            connect();
        }
    }

    private void dialled(Future<?> result, long startNanos) {
        Throwable cause = result.cause();
        if (cause != null) {
            ended(new SessionEnd.Lost(reason(cause, runtime.now() - startNanos)), List.of());
        }
    }

    private Problem reason(Throwable cause, long elapsedNanos) {
        if (cause instanceof ProblemException ofRoute) {
            return ofRoute.problem();
        }
        if (cause instanceof UnknownHostException) {
            return Problem.of("host.unknown", target.host());
        }
        if (ConnectFailure.isRefusal(cause, elapsedNanos)) {
            return Problem.of("nobody.listens.client", target);
        }
        return Problem.of("unreachable", target, Problem.from(cause));
    }

    @Override
    public void ready(Session ready, WireVersion wire) {
        session = ready;
        readyNanos = runtime.now();
        changeState(new ConnectionState.Connected(target, wire, readyNanos));
        listener.ready(ready, wire);
    }

    @Override
    public void notServed(PendingRequest pending, Refusal refusal) {
        listener.notServed(pending, refusal);
    }

    @Override
    public void moved(PendingRequest pending, SessionEnd.Redirected redirected) {
        rotation.prefer(redirected.leader());
        listener.moved(pending, redirected);
    }

    @Override
    public void leaderChanged(String address) {
        rotation.prefer(address);
        listener.leaderChanged(address);
    }

    @Override
    public void ended(SessionEnd ofNode, List<PendingRequest> unanswered) {
        resetIfSessionWasStable();
        SessionEnd end = tracker.record(target, ofNode);
        if (!isClosed()) {
            planNext(end);
        }
        session = null;
        channel = null;
        listener.ended(end, unanswered);
    }

    private void planNext(SessionEnd end) {
        Runnable next =
                switch (end.type()) {
                    case REJECTED -> () -> changeState(new ConnectionState.Rejected(target, end.refusal()));
                    case REDIRECTED -> () -> planRedirect((SessionEnd.Redirected) end);
                    case LOST, DECLINED, PASSED_OVER -> () -> waitAndConnect(end.problem());
                };
        next.run();
    }

    private void planRedirect(SessionEnd.Redirected redirected) {
        if (!options.hasAddress(redirected.leader())) {
            waitAndConnect(redirected.problem());
        } else if (follows(redirected.leader())) {
            runtime.loop().execute(this::connect);
        } else {
            waitAndConnect(tracker.any().map(Refusal::problem).orElse(CIRCLE));
        }
    }

    /** Resets the failure counts if the connection that just ended lasted a second or more. */
    private void resetIfSessionWasStable() {
        if (session != null && Backoff.isLong(sessionLength())) {
            earlierFailedRounds = failedRounds();
            attempt = 0;
            redirectsInARow = 0;
            tracker.reset();
        }
    }

    private Duration sessionLength() {
        return Duration.ofNanos(runtime.now() - readyNanos);
    }

    /**
     * Returns whether to follow the redirect at once. If the nodes redirect to each other in a circle, this returns
     * false after as many redirects as there are nodes.
     */
    private boolean follows(String leader) {
        return rotation.prefer(leader)
                && ++redirectsInARow <= options.addresses().size();
    }

    private void waitAndConnect(Problem why) {
        backoff = session == null ? backoff.afterFailure() : backoff.afterSession(sessionLength());
        rotation.skip(target);
        Duration delay = backoff.delay();
        changeState(new ConnectionState.Waiting(target, why, runtime.now() + delay.toNanos()));
        nextTry = runtime.loop().schedule(this::connect, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    void close() {
        changeState(new ConnectionState.Closed());
        if (nextTry != null) {
            nextTry.cancel(false);
        }
        if (session != null) {
            session.endWith(new SessionEnd.Lost(Problem.of("closed.client")));
        } else if (channel != null) {
            var unused = channel.close();
        } else if (dialling != null) {
            dialling.cancel(false);
        }
    }

    /** Returns whether the server has accepted the TCP connection, even if the handshake has not finished. */
    boolean isTcpConnected() {
        return channel != null && channel.isActive();
    }

    /** Returns the number of socket reads on all connections so far. */
    long reads() {
        return reads;
    }

    /** Closes a connection that has been silent for this long, which causes a reconnect. */
    void closeSilentConnection(long silentNanos) {
        if (session != null) {
            session.closeSilentConnection(target.toString(), TimeUnit.NANOSECONDS.toSeconds(silentNanos));
        }
    }

    private void changeState(ConnectionState next) {
        state = next;
        try {
            options.onConnection().accept(next);
        } catch (RuntimeException ofListener) {
            // If the listener's exception escaped, no reconnect would be scheduled and no request would complete.
            LOG.warn("The connection listener threw an exception for the state {}.", next, ofListener);
        }
    }

    /** Sets up the pipeline of a new channel for the handshake. */
    private final class Initializer extends ChannelInitializer<Channel> {
        private final Duration timeout;

        Initializer(Duration timeout) {
            this.timeout = timeout;
        }

        @Override
        protected void initChannel(Channel opened) {
            channel = opened;
            opened.pipeline().addLast(new WireDetector(), new ClientHandshake(options, timeout, Reconnector.this));
            // The TLS handler is added last, because it starts its handshake at once and the handlers above must see if
            // that handshake fails.
            if (tls instanceof TlsSetup.Ready ready) {
                ready.secure(opened, target);
            }
            opened.pipeline().addFirst(new ReadCounter());
        }
    }

    /** Counts socket reads. It comes before TLS in the pipeline, so that incomplete TLS records count too. */
    private final class ReadCounter extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            reads++;
            context.fireChannelRead(message);
        }
    }
}
