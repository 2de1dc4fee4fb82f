package io.ticketing.client;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import io.ticketing.tls.TlsSetup;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Decides for each request whether it is sent, waits for a connection, is sent again, or ends. All on the client's loop. */
final class Dispatcher implements SessionEvents {
    /** Before a request goes to a node again that does not serve. Source: {@code docs/wire.md}, published clients. */
    private static final long PAUSE_MILLIS = 50;

    private final ClientRuntime runtime;
    private final ClientOptions options;
    private final Reconnector reconnector;
    private final StandbyConnections standbys;
    private final Set<Pending> parked = new LinkedHashSet<>();
    /** Between two tries; kept because their timers die with the loop. */
    private final Set<Pending> pausing = new LinkedHashSet<>();

    private @Nullable Refusal rejection;
    private @Nullable Refusal lastEnd;

    Dispatcher(ClientRuntime runtime, ClientOptions options) {
        this.runtime = runtime;
        this.options = options;
        TlsSetup tls = TlsSetup.of(options.tls());
        this.reconnector = new Reconnector(runtime, options, tls, options.addresses(), this);
        this.standbys = new StandbyConnections(runtime, options, tls, reconnector::follow);
    }

    void connect() {
        reconnector.connect();
    }

    /** Hears from the other nodes too who leads. */
    void openStandbyConnections() {
        if (options.addresses().size() > 1) {
            standbys.open();
        }
    }

    ConnectionState connection() {
        return reconnector.state();
    }

    void close() {
        standbys.close();
        reconnector.close();
        declineParked(closed());
        List.copyOf(pausing).forEach(this::resume);
    }

    /** Sends the request, or keeps it until there is a connection. */
    void dispatch(Pending pending) {
        Session session = reconnector.session();
        if (rejection != null) {
            pending.decline(rejection);
        } else if (reconnector.isClosed()) {
            pending.decline(closed());
        } else if (session == null || session.isLeaving()) {
            park(pending);
        } else {
            send(session, pending);
        }
    }

    private void park(Pending pending) {
        parked.add(pending);
        after(pending.deadlineNanos() - runtime.now(), pending, () -> giveUpOn(pending));
    }

    private void giveUpOn(Pending pending) {
        if (parked.remove(pending)) {
            // That node may be the leader, or the only one that is up.
            pending.decline(reconnector.passedOver().orElseGet(this::noConnection));
        }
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
        if (!reconnector.isTaken()) {
            return Problem.of("noconnection.untaken");
        }
        return options.tls() instanceof ClientTls.Off
                ? Problem.of("noconnection.tls")
                : Problem.of("noconnection.handshake");
    }

    private void send(Session session, Pending pending) {
        long now = runtime.now();
        pending.sendOn(session, now).ifPresentOrElse(pending::decline, () -> expectReply(session, pending, now));
    }

    /** A release gets a second grace period, because its connection may have been dropped just after something else came on it. */
    private void expectReply(Session session, Pending pending, long now) {
        Runnable giveUp = () -> {
            pending.loseTrack(Problem.of("lost.late"));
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
     * Gives a reply that is due the grace period to come. A server that has said nothing at all meanwhile may be out of reach,
     * which TCP tells only much later, so its connection is left.
     */
    private void allowGrace(Session session, Pending pending, Runnable ifServerSpoke) {
        long nanos = options.replyGrace().toNanos();
        long readsBefore = reconnector.reads();
        after(nanos, pending, () -> {
            if (reconnector.session() != session || parked.contains(pending)) {
                return;
            }
            if (reconnector.reads() == readsBefore) {
                reconnector.leaveSilent(nanos);
            } else {
                ifServerSpoke.run();
            }
        });
    }

    private void after(long nanos, Pending pending, Runnable next) {
        pending.setTimer(runtime.loop().schedule(next, Math.max(0, nanos), TimeUnit.NANOSECONDS));
    }

    @Override
    public void ready(Session session, WireVersion wire) {
        List<Pending> waiting = List.copyOf(parked);
        parked.clear();
        waiting.forEach(pending -> send(session, pending));
    }

    /** It is certain to have done nothing, so it is tried for as long as a connection would be waited for. */
    @Override
    public void notServed(Pending pending, Refusal refusal) {
        if (options.retry() && !reconnector.isClosed() && pending.deadlineNanos() - runtime.now() > 0) {
            pausing.add(pending);
            after(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS), pending, () -> resume(pending));
        } else {
            pending.decline(refusal);
        }
    }

    private void resume(Pending pending) {
        if (pausing.remove(pending)) {
            dispatch(pending);
        }
    }

    @Override
    public void moved(Pending pending, SessionEnd.Redirected redirected) {
        redirect(pending, redirected);
    }

    @Override
    public void leaderIs(String address) {
        // Only the reconnector has a use for it.
    }

    @Override
    public void ended(SessionEnd end, List<Pending> unanswered) {
        lastEnd = refusalAfter(end);
        if (end instanceof SessionEnd.Rejected) {
            rejection = end.refusal();
            standbys.close();
            declineParked(end.refusal());
        }
        unanswered.forEach(pending -> unanswered(pending, end));
    }

    /** For a request whose time ends before the next connection. To be sent to a node of the list is no fault of the list. */
    private Refusal refusalAfter(SessionEnd end) {
        return end instanceof SessionEnd.Redirected redirected && options.lists(redirected.leader())
                ? new Refusal(Refusal.Reason.NO_LEADER, Problem.of("leader.late", redirected.leader()))
                : end.refusal();
    }

    private void unanswered(Pending pending, SessionEnd end) {
        if (end.mayHaveActed()) {
            pending.loseReply(runtime.now());
        }
        Runnable next =
                switch (end.type()) {
                    case REJECTED -> () -> pending.decline(end.refusal());
                    case REDIRECTED -> () -> redirect(pending, (SessionEnd.Redirected) end);
                    case LOST, DECLINED -> () -> retryIf(pending.isWorthAnotherTry(runtime.now()), pending, end);
                    case PASSED_OVER -> () -> retryIf(true, pending, end);
                };
        next.run();
    }

    private void redirect(Pending pending, SessionEnd.Redirected redirected) {
        if (options.retry() && !reconnector.isClosed() && options.lists(redirected.leader())) {
            park(pending);
        } else {
            redirected.address().ifPresentOrElse(pending::decline, () -> pending.decline(redirected.refusal()));
        }
    }

    private void retryIf(boolean isWorthIt, Pending pending, SessionEnd end) {
        if (isWorthIt && options.retry() && !reconnector.isClosed()) {
            park(pending);
        } else {
            pending.decline(end.refusal());
        }
    }

    private void declineParked(Refusal refusal) {
        List<Pending> all = List.copyOf(parked);
        parked.clear();
        all.forEach(pending -> pending.decline(refusal));
    }

    static Refusal closed() {
        return new Refusal(Refusal.Reason.CLOSED, Problem.of("closed.client"));
    }
}
