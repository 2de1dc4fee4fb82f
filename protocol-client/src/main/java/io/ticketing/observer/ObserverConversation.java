package io.ticketing.observer;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.ticketing.net.HostMoved;
import io.ticketing.observer.ObserverPortCheck.NotAnObserverPort;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.Refused;
import io.ticketing.observer.proto.SnapshotPart;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.KeyText;
import io.ticketing.tls.ClientTls;
import io.ticketing.tls.TlsFailure;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Handles one connection to a server's observer port, from the {@code Hello} message until the connection closes. Use
 * it only on the session's event loop. See {@code docs/observer.md}.
 */
final class ObserverConversation extends SimpleChannelInboundHandler<ObserverReply> {
    private final ObserverOptions options;
    private final ConversationEvents events;
    private final EventSequence sequence;
    private final RoundTrips roundTrips;
    private final ClockOffset clocks = new ClockOffset();
    private final StreamReader stream;
    private ObserverSubscription subscription;
    private @Nullable ChannelHandlerContext context;
    private @Nullable Welcome welcome;
    private @Nullable Problem refusal;
    private @Nullable Problem end;
    private boolean isSecured;
    private long lastReadNanos;
    private long checkedNanos;
    private long wokeNanos;
    private boolean silent;
    private volatile boolean hasAnswered;

    ObserverConversation(
            ObserverOptions options,
            ObserverSubscription subscription,
            EventSequence sequence,
            ConversationEvents events) {
        this.options = options;
        this.subscription = subscription;
        this.sequence = sequence;
        this.events = events;
        this.stream = new StreamReader(sequence, events::signal, events::progress);
        this.roundTrips = new RoundTrips(options.nanoTime(), options.wall());
    }

    @Override
    public void channelActive(ChannelHandlerContext active) {
        context = active;
        write(ObserverRequests.hello(options));
        cancelAtEnd(
                active,
                active.executor()
                        .schedule(
                                () -> giveUpWithoutWelcome(active),
                                options.handshakeTimeout().toMillis(),
                                TimeUnit.MILLISECONDS));
    }

    private void giveUpWithoutWelcome(ChannelHandlerContext active) {
        if (welcome == null && active.channel().isActive()) {
            end = silence(options.handshakeTimeout().toSeconds());
            var unused = active.close();
        }
    }

    private Problem silence(long seconds) {
        return options.tls() instanceof ClientTls.Off || isSecured
                ? Problem.of("silent.observer", options.address(), seconds, HostPort.OBSERVER_PORT_OFFSET)
                : Problem.of("handshake.tls", options.address(), seconds);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext active, ObserverReply reply) {
        recordRead();
        switch (reply.getKindCase()) {
            case WELCOME -> welcomed(active, reply.getWelcome());
            case REFUSED -> refused(active, reply.getRefused());
            case SNAPSHOT -> read(reply.getSnapshot());
            case DELTA -> stream.read(reply.getDelta(), made(reply.getDelta().getClock()));
            case EVENTS -> stream.read(reply.getEvents(), made(reply.getEvents().getClock()));
            case FIGURES ->
                events.signal(new Signal.Figures(
                        reply.getFigures(), made(reply.getFigures().getClock())));
            case PONG ->
                roundTrips
                        .pong(reply.getPong().getId(), reply.getPong().getClock())
                        .ifPresent(trip -> measured(trip, reply.getPong().getClock()));
            // Skip the kinds of messages that only a newer server knows.
            case KIND_NOT_SET -> {
                if (reply.hasHistory()) {
                    events.history(reply.getHistory());
                } else if (reply.hasJournal()) {
                    events.journal(reply.getJournal(), made(reply.getJournal().getClock()));
                } else if (reply.hasReceipt()) {
                    events.receipt(reply.getReceipt());
                }
            }
        }
        // A new process on a busy machine can take seconds over its first frames. The server is not silent meanwhile.
        lastReadNanos = now();
    }

    private long made(Clock server) {
        return clocks.madeNanos(server, lastReadNanos);
    }

    private void read(SnapshotPart part) {
        stream.read(part, made(part.getClock()));
        clocks.keysDated();
    }

    private void measured(Signal.RoundTrip trip, Clock server) {
        clocks.answered(server, lastReadNanos - trip.roundTripNanos(), lastReadNanos);
        events.signal(trip);
        if (clocks.takeKeysMisdated()) {
            send(subscription);
        }
    }

    /**
     * Returns whether the server has accepted or refused this connection's {@code Hello}. Any thread may call this
     * method.
     */
    boolean hasAnswered() {
        return hasAnswered;
    }

    private void recordRead() {
        lastReadNanos = now();
        if (silent) {
            silent = false;
            events.signal(new Signal.Heard());
        }
    }

    private void welcomed(ChannelHandlerContext active, Welcome message) {
        if (welcome != null) {
            // Ignore a repeated welcome, which would start the timers again.
            return;
        }
        hasAnswered = true;
        Optional<Problem> tooOld = OldServers.refusalOf(options.address(), message);
        if (tooOld.isPresent()) {
            refuse(tooOld.get());
            var unused = active.close();
            return;
        }
        welcome = message;
        var unused = made(message.getClock());
        sequence.setServerId(message.getServerId());
        events.welcomed(message);
        send(subscription);
        checkedNanos = now();
        wokeNanos = checkedNanos;
        every(active, options.pingEvery().toMillis(), this::ping);
        every(active, heartbeatMillis() / 4, () -> checkSilence(active));
    }

    private static void every(ChannelHandlerContext active, long millis, Runnable task) {
        cancelAtEnd(active, active.executor().scheduleAtFixedRate(task, 0, millis, TimeUnit.MILLISECONDS));
    }

    private static void cancelAtEnd(ChannelHandlerContext active, Future<?> timer) {
        var unused = active.channel().closeFuture().addListener(ignored -> timer.cancel(false));
    }

    private long heartbeatMillis() {
        return welcome == null ? 1_000 : Math.max(100, welcome.getHeartbeatMillis());
    }

    private void ping() {
        write(ObserverRequests.ping(roundTrips.nextPing()));
    }

    private void checkSilence(ChannelHandlerContext active) {
        long nowNanos = now();
        long heartbeatNanos = TimeUnit.MILLISECONDS.toNanos(heartbeatMillis());
        wokeNanos = nowNanos - checkedNanos > heartbeatNanos ? nowNanos : wokeNanos;
        checkedNanos = nowNanos;
        // A process that was suspended runs its timers before it reads the frames that have arrived meanwhile.
        if (nowNanos - wokeNanos < heartbeatNanos / 8) {
            return;
        }
        long quietNanos = nowNanos - lastReadNanos;
        if (!silent && quietNanos > 2 * heartbeatNanos) {
            silent = true;
            events.signal(new Signal.Silent(lastReadNanos));
        }
        if (quietNanos > giveUpNanos()) {
            end = Problem.of("silent.again", options.address(), TimeUnit.NANOSECONDS.toSeconds(quietNanos));
            var unused = active.close();
        }
    }

    /**
     * Returns how long a silence may last before the connection is closed. A connection can die without any error, for
     * example after a change of networks.
     */
    private long giveUpNanos() {
        return Math.max(options.handshakeTimeout().toNanos(), 5 * TimeUnit.MILLISECONDS.toNanos(heartbeatMillis()));
    }

    private void refused(ChannelHandlerContext active, Refused message) {
        hasAnswered = true;
        String text = KeyText.escaped(message.getText());
        switch (message.getReason()) {
            case REFUSAL_REASON_STOPPING -> end = Problem.of("closed.stopping");
            case REFUSAL_REASON_TOO_MANY_OBSERVERS -> end = Problem.of("observer.many", text);
            case REFUSAL_REASON_TOKEN -> refusal = Problem.of("token.observer");
            case REFUSAL_REASON_VERSION -> refusal = Problem.of("observer.version", text);
            case REFUSAL_REASON_NO_MEMORY -> refusal = Problem.of("observer.memory", text);
            case REFUSAL_REASON_MALFORMED, REFUSAL_REASON_UNSPECIFIED, UNRECOGNIZED -> refusal = Problem.verbatim(text);
        }
        var unused = active.close();
    }

    /**
     * Changes the subscription, or requests a new snapshot if the subscription is unchanged. Frames of the earlier
     * subscription are dropped from now on. If only the set of keys whose queues are sent differs, the current stream
     * continues.
     */
    void subscribe(ObserverSubscription next) {
        boolean sameStream = !next.equals(subscription)
                && next.withQueuesOf(subscription.queuesOf()).equals(subscription);
        subscription = next;
        if (welcome == null) {
            return;
        }
        if (sameStream) {
            write(ObserverRequests.watchQueues(next));
        } else {
            send(next);
        }
    }

    private void send(ObserverSubscription wanted) {
        // Send the keys whose queues are watched first, so that the snapshot includes them even if the filter excludes
        // them.
        write(ObserverRequests.watchQueues(wanted));
        write(ObserverRequests.subscribe(stream.begin(), wanted, firstEvent(wanted)));
    }

    void write(ObserverRequest request) {
        if (context != null) {
            var unused = context.writeAndFlush(request);
        }
    }

    private long firstEvent(ObserverSubscription wanted) {
        return sequence.next() == 0 && wanted.eventsFromOldest() ? 1 : sequence.next();
    }

    private long now() {
        return options.nanoTime().getAsLong();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext active, Throwable cause) {
        if (cause instanceof NotAnObserverPort other) {
            refuse(other.problem());
        } else if (cause instanceof OutOfMemoryError) {
            // A retry would run out of memory too. Drop the partial snapshot first, to free memory for reporting the
            // error.
            var unusedGeneration = stream.begin();
            refuse(Problem.of("observer.heap", options.address()));
        } else {
            tlsRefusal(cause)
                    .ifPresentOrElse(
                            this::refuse, () -> end = Problem.of("of", options.address(), Problem.from(cause)));
        }
        var unused = active.close();
    }

    /**
     * Returns the error if TLS failed permanently. A failure after a successful TLS handshake is treated as temporary.
     */
    private Optional<Problem> tlsRefusal(Throwable cause) {
        return isSecured ? Optional.empty() : TlsFailure.problem(options.address(), cause);
    }

    /**
     * Records why the connection failed permanently. Only the first reason is kept, because later errors are
     * consequences of it.
     */
    private void refuse(Problem problem) {
        if (refusal == null) {
            refusal = problem;
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext active, Object event) {
        if (event == VarintFrameDecoder.PartOfFrame.CAME) {
            recordRead();
        }
        if (event instanceof HostMoved moved && silent) {
            end = moved.problem();
            var unused = active.close();
        }
        isSecured |= TlsFailure.isSuccess(event);
        TlsFailure.problem(options.address(), event).ifPresent(this::refuse);
        TlsFailure.hangUp(options.address(), event).ifPresent(problem -> end = problem);
        active.fireUserEventTriggered(event);
    }

    @Override
    public void channelInactive(ChannelHandlerContext active) {
        if (refusal != null) {
            events.refused(refusal);
        } else {
            events.lost(end == null ? closedProblem() : end, welcome != null);
        }
    }

    private Problem closedProblem() {
        return welcome == null && options.tls() instanceof ClientTls.Off
                ? Problem.of("welcome.closed", options.address())
                : Problem.of("closed.server");
    }
}
