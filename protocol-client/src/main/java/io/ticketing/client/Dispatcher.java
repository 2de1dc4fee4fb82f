package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether each request is sent, waits for a connection, is resent, or completes. Use it only on the client's
 * event loop.
 */
final class Dispatcher implements SessionEvents {
    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);

    /**
     * The delay before a request is resent to a node that is inactive or knows no leader. The published Python and Rust
     * clients use the same delay. See {@code docs/wire.md}.
     */
    private static final long PAUSE_MILLIS = 50;

    private final ClientRuntime runtime;
    private final ClientOptions options;
    private final Reconnector reconnector;
    private final StandbyConnections standbys;
    private final Set<PendingRequest> parked = new LinkedHashSet<>();
    /**
     * The requests that are waiting to be resent. Closing the client must complete these requests, because their timers
     * stop with the event loop.
     */
    private final Set<PendingRequest> pausing = new LinkedHashSet<>();

    /** Completes when the connection that the client had at the start of closing has ended. */
    private final CompletableFuture<@Nullable Void> withdrawn = new CompletableFuture<>();

    private @Nullable Closing closing;
    private @Nullable Refusal lastEnd;

    Dispatcher(
            ClientRuntime runtime, ClientOptions options, CredentialSource credentials, Optional<NodeFinder> finder) {
        this.runtime = runtime;
        this.options = options;
        NodeDirectory directory = new NodeDirectory(options.addresses());
        this.reconnector = new Reconnector(runtime, options, credentials, options.addresses(), directory, finder, this);
        this.standbys = new StandbyConnections(runtime, options, credentials, directory, reconnector::follow);
    }

    void connect() {
        reconnector.connect();
    }

    /** Connects to all nodes of a cluster, so that any of them can announce a new leader. */
    void openStandbyConnections() {
        if (options.addresses().size() > 1) {
            standbys.open();
        }
    }

    ConnectionState connection() {
        return reconnector.state();
    }

    /** Withdraws the acquires, finishes the releases, closes all connections, and then runs {@code onClosed}. */
    void close(Runnable onClosed) {
        Closing begun = new Closing(runtime.loop(), () -> {
            disconnect();
            onClosed.run();
        });
        closing = begun;
        List<PendingRequest> open = new ArrayList<>(parked);
        open.addAll(pausing);
        Session session = reconnector.session();
        if (session != null) {
            open.addAll(session.unanswered());
        }
        for (PendingRequest pending : open) {
            if (pending instanceof PendingRelease) {
                begun.waitFor(pending.future());
            } else if (parked.remove(pending) || pausing.remove(pending)) {
                pending.decline(closed());
            }
        }
        if (session != null && session.mayGetGrant()) {
            begun.waitFor(withdrawn);
            session.withdraw();
        }
    }

    private void disconnect() {
        standbys.close();
        Refusal why = connection() instanceof ConnectionState.Rejected rejected ? rejected.refusal() : closed();
        reconnector.close();
        takeParked().forEach(pending -> pending.decline(why));
        List.copyOf(pausing).forEach(this::resume);
    }

    /** Returns whether it is too late to send this request. A closing client still sends releases. */
    private boolean isClosedFor(PendingRequest pending) {
        return reconnector.isClosed() || (closing != null && pending instanceof PendingAcquire);
    }

    /** Takes a new request. */
    void submit(PendingRequest pending) {
        if (closing != null) {
            closing.waitFor(pending.future());
        }
        dispatch(pending);
    }

    /** Nobody waits for this release, so it may wait for a connection as long as the lease lasts. */
    @Override
    public void unwantedGrant(ReleaseRequest request, Duration lease) {
        long grantNanos = runtime.now();
        Duration patience = Collections.max(List.of(lease, options.releasePatience()));
        PendingRelease release = new PendingRelease(request, WireTap.NONE, grantNanos, patience);
        var unused = release.future.thenAccept(outcome -> {
            if (!outcome.showsGrantHasEnded()) {
                LOG.warn(
                        "The grant of {} with the token {} came too late for its caller, and its release is not confirmed."
                                + " The key may stay locked until its lease ends, at about {}. Outcome: {}",
                        request.keys(),
                        Long.toUnsignedString(request.fencingToken()),
                        Instant.now()
                                .plus(lease.minusNanos(runtime.now() - grantNanos))
                                .truncatedTo(ChronoUnit.SECONDS),
                        outcome);
            }
        });
        submit(release);
    }

    /** Sends the request, or queues it until there is a connection. */
    private void dispatch(PendingRequest pending) {
        Session session = reconnector.session();
        if (connection() instanceof ConnectionState.Rejected rejected && !outlastsRejection(pending)) {
            pending.decline(rejected.refusal());
        } else if (isClosedFor(pending)) {
            pending.decline(closed());
        } else if (session == null || session.isLeaving()) {
            park(pending);
        } else {
            send(session, pending);
        }
    }

    /**
     * Returns whether the request waits for a server to accept the client again. A refused acquire costs its caller
     * one attempt, but a refused release would cost everybody the rest of a lease.
     */
    private boolean outlastsRejection(PendingRequest pending) {
        return pending instanceof PendingRelease && options.retry();
    }

    private void park(PendingRequest pending) {
        parked.add(pending);
        after(pending.deadlineNanos() - runtime.now(), pending, () -> giveUpOn(pending));
        reconnector.hurryIfRejected();
    }

    private void giveUpOn(PendingRequest pending) {
        if (reconnector.mayFindLeaderSoon() && parked.contains(pending)) {
            after(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS), pending, () -> giveUpOn(pending));
            return;
        }
        if (!parked.remove(pending)) {
            return;
        }
        if (connection() instanceof ConnectionState.Rejected rejected) {
            pending.decline(rejected.refusal());
            return;
        }
        // What a node has answered says more than the closed port of the node that happened to be tried last.
        reconnector
                .missingLeader()
                .ifPresentOrElse(
                        leader -> declineAsMoved(pending, leader, leader.address()),
                        () -> pending.decline(reconnector
                                .nodeRejection()
                                .or(pending::withoutLeader)
                                .orElseGet(this::noConnection)));
    }

    private static void declineAsMoved(PendingRequest pending, NodeName leader, Optional<HostPort> address) {
        address.ifPresentOrElse(
                pending::decline, () -> pending.decline(new Refusal(Refusal.Reason.NO_LEADER, leader.notFound())));
    }

    private Refusal noConnection() {
        return lastEnd != null && lastEnd.reason() != Refusal.Reason.NO_CONNECTION
                ? lastEnd
                : new Refusal(
                        Refusal.Reason.NO_CONNECTION,
                        Problem.of(
                                "noconnection",
                                options.addresses(),
                                (lastEnd == null ? whileConnecting() : lastEnd.problem())));
    }

    private Problem whileConnecting() {
        if (!reconnector.isTcpConnected()) {
            return Problem.of("noconnection.untaken");
        }
        return options.tls() instanceof ClientTls.Off
                ? Problem.of("noconnection.tls")
                : Problem.of("noconnection.handshake");
    }

    private void send(Session session, PendingRequest pending) {
        if (!pending.maySend()) {
            pending.decline(new Refusal(Refusal.Reason.NO_CONNECTION, Problem.of("outdated")));
            return;
        }
        long now = runtime.now();
        if (!pending.isConditionUndecided()) {
            pending.sendOn(session, now).ifPresentOrElse(pending::decline, () -> expectReply(session, pending, now));
        } else if (pending.hasLostReply() && pending.deadlineNanos() - now <= 0) {
            pending.decline(noConnection());
        } else {
            pause(pending);
        }
    }

    /**
     * Starts the timer for the reply. If retries are on, a release may be overdue for two grace periods instead of one,
     * because its connection may have failed just after other data arrived.
     */
    private void expectReply(Session session, PendingRequest pending, long now) {
        Runnable giveUp = () -> {
            pending.completeUnknown(Problem.of("lost.late"));
            session.forget(pending);
        };
        long waitNanos = pending.replyWaitNanos(now);
        if (waitNanos > 0) {
            after(waitNanos, pending, () -> allowGrace(session, pending, giveUp));
        } else if (pending instanceof PendingRelease && options.retry()) {
            allowGrace(session, pending, () -> allowGrace(session, pending, giveUp));
        } else {
            allowGrace(session, pending, giveUp);
        }
    }

    /**
     * Waits one grace period for a reply that is due. If the server sends nothing at all in that time, the connection
     * is closed: the server may be unreachable, and TCP would report that only much later.
     */
    private void allowGrace(Session session, PendingRequest pending, Runnable ifServerSpoke) {
        long nanos = options.replyGrace().toNanos();
        long readsBefore = reconnector.reads();
        after(nanos, pending, () -> {
            if (reconnector.session() != session || parked.contains(pending)) {
                return;
            }
            if (reconnector.reads() == readsBefore) {
                reconnector.closeSilentConnection(nanos);
            } else {
                ifServerSpoke.run();
            }
        });
    }

    private void after(long nanos, PendingRequest pending, Runnable next) {
        pending.setTimer(runtime.loop().schedule(next, Math.max(0, nanos), TimeUnit.NANOSECONDS));
    }

    @Override
    public void ready(Session session, WireVersion wire) {
        standbys.reopen();
        takeParked().forEach(pending -> send(session, pending));
    }

    /** Retries the request until its deadline, which is safe because the node did not execute it. */
    @Override
    public void notServed(PendingRequest pending, Refusal refusal) {
        pending.noteAnswer(refusal);
        if (options.retry() && !isClosedFor(pending) && pending.deadlineNanos() - runtime.now() > 0) {
            pause(pending);
        } else {
            pending.decline(refusal);
        }
    }

    /** Repeats the release, which is safe because it can end no grant but its own. */
    @Override
    public void undecided(PendingRelease release, Refusal refusal) {
        release.markReplyLost(runtime.now());
        notServed(release, refusal);
    }

    private void pause(PendingRequest pending) {
        pausing.add(pending);
        after(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS), pending, () -> resume(pending));
    }

    private void resume(PendingRequest pending) {
        if (pausing.remove(pending)) {
            dispatch(pending);
        }
    }

    @Override
    public void moved(PendingRequest pending, SessionEnd.Redirected redirected) {
        pending.noteAnswer(refusalAfter(redirected));
        redirect(pending, redirected);
    }

    @Override
    public void leaderChanged(NodeName leader) {
        // There is nothing to do here: the Reconnector has already chosen the address for its next connection.
    }

    @Override
    public void ended(SessionEnd end, List<PendingRequest> unanswered) {
        lastEnd = refusalAfter(end);
        if (end instanceof SessionEnd.Rejected) {
            standbys.close();
            takeParked().forEach(pending -> rejected(pending, end));
        }
        unanswered.forEach(pending -> unanswered(pending, end));
        reconnector
                .endFailedSearch()
                .ifPresent(
                        leader -> takeParked().forEach(pending -> declineAsMoved(pending, leader, leader.address())));
        if (!parked.isEmpty()) {
            reconnector.hurryIfRejected();
        }
        if (closing != null) {
            withdrawn.complete(null);
        }
    }

    private void rejected(PendingRequest pending, SessionEnd end) {
        retryIf(outlastsRejection(pending) && pending.canRetry(runtime.now()), pending, end);
    }

    /**
     * Returns the refusal to report for requests whose time runs out before the next connection. A redirect to a
     * configured node is reported as a missing leader, because the client's list of addresses is correct.
     */
    private Refusal refusalAfter(SessionEnd end) {
        Optional<HostPort> leader = end instanceof SessionEnd.Redirected redirected
                ? reconnector.otherAddressOf(redirected.leader())
                : Optional.empty();
        return leader.map(address -> new Refusal(Refusal.Reason.NO_LEADER, Problem.of("leader.late", address)))
                .orElseGet(end::refusal);
    }

    private void unanswered(PendingRequest pending, SessionEnd end) {
        pending.noteAnswer(refusalAfter(end));
        if (end.mayHaveExecuted()) {
            pending.markReplyLost(runtime.now());
        }
        Runnable next = switch (end.type()) {
            case REJECTED -> () -> rejected(pending, end);
            case REDIRECTED -> () -> redirect(pending, (SessionEnd.Redirected) end);
            case LOST, WITHDRAWN, DECLINED -> () -> retryIf(pending.canRetry(runtime.now()), pending, end);
            case PASSED_OVER -> () -> retryIf(true, pending, end);
        };
        next.run();
    }

    private void redirect(PendingRequest pending, SessionEnd.Redirected redirected) {
        NodeName leader = redirected.leader();
        if (options.retry() && !isClosedFor(pending) && leader.isValid()) {
            park(pending);
        } else {
            declineAsMoved(pending, leader, leader.address().or(() -> reconnector.otherAddressOf(leader)));
        }
    }

    private void retryIf(boolean isWorthIt, PendingRequest pending, SessionEnd end) {
        if (isWorthIt && options.retry() && !isClosedFor(pending)) {
            park(pending);
        } else {
            pending.decline(end.refusal());
        }
    }

    private List<PendingRequest> takeParked() {
        List<PendingRequest> all = List.copyOf(parked);
        parked.clear();
        return all;
    }

    static Refusal closed() {
        return new Refusal(Refusal.Reason.CLOSED, Problem.of("closed.client"));
    }
}
