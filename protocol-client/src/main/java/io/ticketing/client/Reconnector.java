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
    private static final int MIN_CLUSTER_NODES = 3;
    /** A rejection ends only when somebody changes a token or a certificate, and the server logs each one. */
    private static final Duration REJECTED_PAUSE = Duration.ofSeconds(5);
    /** The pause while a release waits. Within the release's default time, the client can try each of five nodes. */
    private static final Duration HURRIED_PAUSE = Duration.ofMillis(900);

    private final ClientRuntime runtime;
    private final ClientOptions options;
    private final CredentialSource credentials;
    private final AddressRotation rotation;
    private final NodeDirectory directory;
    private final LeaderSearch search;
    private final RejectionTracker tracker;
    private final LearnedNodes learned;
    private final SessionEvents listener;
    private Backoff backoff = Backoff.NONE;
    private HostPort target;
    private int attempt;
    private int redirectsInARow;
    private long readyNanos;
    private long rejectedNanos;
    private long reads;
    private volatile ConnectionState state;
    /** The leader that a node named most recently on one of this object's connections. */
    private @Nullable NodeName namedLeader;

    private @Nullable Future<?> announcementCheck;
    private @Nullable Session session;

    /** A session of wire 0.3 at a learned address, which is used once it has announced the cluster's leader. */
    private @Nullable Session unproven;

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
            CredentialSource credentials,
            List<HostPort> addresses,
            NodeDirectory directory,
            Optional<NodeFinder> finder,
            SessionEvents listener) {
        this.runtime = runtime;
        this.options = options;
        this.credentials = credentials;
        this.rotation = new AddressRotation(addresses);
        this.directory = directory;
        this.search = new LeaderSearch(addresses);
        this.tracker = new RejectionTracker(options.addresses());
        this.learned = new LearnedNodes(runtime, addresses, finder, this::add);
        this.listener = listener;
        this.target = rotation.current();
        this.state = new ConnectionState.Connecting(target, 1);
    }

    private void add(HostPort node) {
        rotation.add(node);
        directory.add(node);
        search.add(node);
        tracker.add(node);
    }

    /** See {@link LearnedNodes#isPromising}. */
    boolean mayFindLeaderSoon() {
        return learned.isPromising() && !isClosed();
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

    /** Returns the leader if all addresses have redirected to it since the last working connection. */
    Optional<NodeName> missingLeader() {
        return search.missingLeader();
    }

    /** Returns the missing leader if the search for it has failed. The next redirect then starts a new search. */
    Optional<NodeName> endFailedSearch() {
        if (!search.hasFailed(runtime.now()) || learned.isPromising()) {
            return Optional.empty();
        }
        Optional<NodeName> leader = search.missingLeader();
        search.reset();
        return leader;
    }

    /** Returns the likely address of the node, unless that is the address of the latest connection. */
    Optional<HostPort> otherAddressOf(NodeName node) {
        return directory.addressOf(node).filter(address -> !address.equals(target));
    }

    private boolean isRejected() {
        return state instanceof ConnectionState.Rejected;
    }

    private void reconnect() {
        if (!isClosed()) {
            credentials.refresh(this::connect);
        }
    }

    void connect() {
        if (isClosed()) {
            return;
        }
        target = rotation.current();
        attempt++;
        if (!isRejected()) {
            changeState(new ConnectionState.Connecting(target, attempt));
        }
        credentials
                .current()
                .problem()
                .ifPresentOrElse(refusal -> ended(new SessionEnd.Rejected(refusal), List.of()), this::dial);
    }

    private void dial() {
        Duration timeout = ConnectTimeout.of(attempt, nodeCount(), options.handshakeTimeout());
        long startNanos = runtime.now();
        Future<?> dialled = runtime.dialer()
                .dial(runtime.loop(), target, rotation.ipOffset(target), timeout, new Initializer(timeout));
        dialling = dialled;
        var unused = dialled.addListener(result -> dialled(result, startNanos));
    }

    /** Returns how many nodes there are to try. A single address that has led to a cluster may lead to all its nodes. */
    private int nodeCount() {
        return rotation.size() == 1 && namedLeader != null ? MIN_CLUSTER_NODES : rotation.size();
    }

    /**
     * Switches to a new leader that was announced on another connection. The current connection closes when its
     * outstanding replies have arrived, or after a short delay. If the client is waiting to reconnect, it connects at
     * once, because the delay was caused by nodes that were not the leader.
     */
    void follow(NodeName leader) {
        cancel(announcementCheck);
        Optional<HostPort> address = directory.addressOf(leader);
        address.ifPresent(rotation::prefer);
        Session current = session;
        if (current == null) {
            if (nextTry != null && nextTry.cancel(false)) {
                reconnect();
            }
        } else if (current.node().isEmpty() && address.isEmpty()) {
            leaveUnlessAnnounced(current, leader);
        } else if (!current.node().map(leader::equals).orElseGet(() -> address.equals(Optional.of(target)))) {
            current.leaveFor(leader);
        }
    }

    /**
     * Handles a new leader that may be the node at the other end of the session. If that node is alive, it announces
     * the leader too, and then serves or redirects the requests. If it does not, it is paused or cut off.
     */
    private void leaveUnlessAnnounced(Session current, NodeName leader) {
        Runnable check = () -> {
            if (current.equals(session) && !leader.equals(namedLeader)) {
                current.leaveFor(leader);
            }
        };
        announcementCheck = runtime.loop().schedule(check, NodeSwitch.LAST_ANSWERS_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static void cancel(@Nullable Future<?> timer) {
        if (timer != null) {
            timer.cancel(false);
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
        // On wire 0.4, a node has shown in the handshake that it knows the cluster's fingerprint.
        if (!learned.needsProof(target) || ready.node().isPresent()) {
            proven(ready, wire);
            return;
        }
        unproven = ready;
        Runnable check = () -> {
            if (ready.equals(unproven)) {
                leaveUnproven(ready);
            }
        };
        var unused = runtime.loop().schedule(check, LearnedNodes.PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void leaveUnproven(Session stranger) {
        unproven = null;
        stranger.endWith(new SessionEnd.Lost(Problem.of("node.unproven", target)));
    }

    private void proven(Session ready, WireVersion wire) {
        unproven = null;
        if (isRejected()) {
            ready.whenAccepted(options.handshakeTimeout(), () -> use(ready, wire));
        } else {
            use(ready, wire);
        }
    }

    private void use(Session ready, WireVersion wire) {
        if (isClosed()) {
            return;
        }
        session = ready;
        readyNanos = runtime.now();
        ready.node().ifPresent(node -> directory.record(target, node));
        changeState(new ConnectionState.Connected(target, wire, readyNanos));
        listener.ready(ready, wire);
    }

    @Override
    public void notServed(PendingRequest pending, Refusal refusal) {
        listener.notServed(pending, refusal);
    }

    @Override
    public void moved(PendingRequest pending, SessionEnd.Redirected redirected) {
        listener.moved(pending, redirected);
    }

    @Override
    public void undecided(PendingRelease release, Refusal refusal) {
        listener.undecided(release, refusal);
    }

    @Override
    public void unwantedGrant(ReleaseRequest release, Duration lease) {
        listener.unwantedGrant(release, lease);
    }

    @Override
    public void leaderChanged(NodeName leader) {
        Session candidate = unproven;
        if (candidate != null && learned.isOfCluster(leader)) {
            proven(candidate, WireVersion.V0_3);
        } else if (session == null && learned.needsProof(target)) {
            Optional.ofNullable(candidate).ifPresent(this::leaveUnproven);
            return;
        }
        learned.clusterSeen(target);
        namedLeader = leader;
        directory.addressOf(leader).ifPresent(rotation::prefer);
        listener.leaderChanged(leader);
    }

    /** Ends the search. On wire protocol 0.3, this is the only way to learn which node is at an address. */
    @Override
    public void firstServed() {
        search.reset();
        if (namedLeader != null && session != null && session.node().isEmpty()) {
            directory.record(target, namedLeader);
        }
    }

    @Override
    public void ended(SessionEnd ofNode, List<PendingRequest> unanswered) {
        unproven = null;
        resetIfSessionWasStable();
        SessionEnd end = tracker.record(target, ofNode);
        if (isRejected()) {
            stayRejected(ofNode);
        } else if (!isClosed()) {
            planNext(end);
        }
        session = null;
        channel = null;
        listener.ended(end, unanswered);
    }

    private void planNext(SessionEnd end) {
        Runnable next = switch (end.type()) {
            case REJECTED -> () -> reject(end.refusal());
            case WITHDRAWN -> () -> runtime.loop().execute(this::reconnect);
            case REDIRECTED -> () -> planRedirect((SessionEnd.Redirected) end);
            case LOST, DECLINED, PASSED_OVER -> () -> planAfterFailure(end);
        };
        next.run();
    }

    private void reject(Refusal refusal) {
        backoff = Backoff.NONE;
        redirectsInARow = 0;
        changeState(new ConnectionState.Rejected(target, refusal));
        retrySlowly();
    }

    /** Keeps the reason up to date without calling the listener, which would hear of the rejection without end. */
    private void stayRejected(SessionEnd end) {
        if (end instanceof SessionEnd.Rejected) {
            state = new ConnectionState.Rejected(target, end.refusal());
        }
        retrySlowly();
    }

    private void retrySlowly() {
        rotation.skipIp(target);
        rotation.skip(target);
        rejectedNanos = runtime.now();
        retryAfterRejection(REJECTED_PAUSE);
    }

    /** Shortens the current pause of a rejected client, because a request is waiting for the next attempt. */
    void hurryIfRejected() {
        if (isRejected() && nextTry != null && nextTry.cancel(false)) {
            retryAfterRejection(HURRIED_PAUSE);
        }
    }

    private void retryAfterRejection(Duration pause) {
        long leftNanos = Math.max(0, rejectedNanos + pause.toNanos() - runtime.now());
        nextTry = runtime.loop().schedule(this::reconnect, leftNanos, TimeUnit.NANOSECONDS);
    }

    private void planAfterFailure(SessionEnd end) {
        search.failed(target);
        // An IP address that has worked stays the first to be tried.
        if (end.type() != SessionEnd.Type.LOST || !wasSessionStable()) {
            rotation.skipIp(target);
        }
        waitAndConnect(end.problem());
    }

    private void planRedirect(SessionEnd.Redirected redirected) {
        NodeName leader = redirected.leader();
        if (!leader.isValid()) {
            planAfterFailure(redirected);
            return;
        }
        namedLeader = leader;
        search.redirected(target, leader, runtime.now());
        if (search.hasTriedAll()) {
            learned.leaderMissing(target);
        }
        Optional<HostPort> likely = otherAddressOf(leader);
        HostPort next = search.next(target, likely);
        rotation.prefer(next);
        if (!likely.equals(Optional.of(next))) {
            searchOn(redirected.problem());
        } else if (++redirectsInARow <= options.addresses().size()) {
            runtime.loop().execute(this::reconnect);
        } else {
            waitAndConnect(tracker.any().map(Refusal::problem).orElse(CIRCLE));
        }
    }

    /** Tries the next address of the search. The search has its own pauses, which are shorter than the backoff. */
    private void searchOn(Problem why) {
        rotation.skipIp(target);
        backoff = Backoff.NONE;
        Duration pause = search.pause();
        if (pause.isZero()) {
            runtime.loop().execute(this::reconnect);
        } else {
            connectAfter(pause, why);
        }
    }

    /** Resets the failure counts if the connection that just ended lasted a second or more. */
    private void resetIfSessionWasStable() {
        if (wasSessionStable()) {
            attempt = 0;
            redirectsInARow = 0;
            search.reset();
            tracker.reset();
        }
    }

    private boolean wasSessionStable() {
        return session != null && Backoff.isLong(sessionLength());
    }

    private Duration sessionLength() {
        return Duration.ofNanos(runtime.now() - readyNanos);
    }

    private void waitAndConnect(Problem why) {
        backoff = session == null ? backoff.afterFailure() : backoff.afterSession(sessionLength());
        rotation.skip(target);
        connectAfter(backoff.delay(), why);
    }

    private void connectAfter(Duration delay, Problem why) {
        changeState(new ConnectionState.Waiting(target, why, runtime.now() + delay.toNanos()));
        nextTry = runtime.loop().schedule(this::reconnect, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    void close() {
        changeState(new ConnectionState.Closed());
        cancel(nextTry);
        cancel(announcementCheck);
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
            Credentials current = credentials.current();
            opened.pipeline()
                    .addLast(
                            new WireDetector(),
                            new ClientHandshake(options.withClientToken(current.token()), timeout, Reconnector.this));
            // The TLS handler is added last, because it starts its handshake at once and the handlers above must see if
            // that handshake fails.
            if (current.tls() instanceof TlsSetup.Ready ready) {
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
