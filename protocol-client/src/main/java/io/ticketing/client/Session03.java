package io.ticketing.client;

import io.netty.channel.Channel;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.KeyText;
import io.ticketing.protocol.WireVersion;
import io.ticketing.wire.v03.ReplyEncoder;
import io.ticketing.wire.v03.RequestEncoder;
import io.ticketing.wire.v03.WireLimits;
import io.ticketing.wire.v03.reply.Busy;
import io.ticketing.wire.v03.reply.ErrorReply;
import io.ticketing.wire.v03.reply.Granted;
import io.ticketing.wire.v03.reply.LeaderChanged;
import io.ticketing.wire.v03.reply.Moved;
import io.ticketing.wire.v03.reply.NotCurrent;
import io.ticketing.wire.v03.reply.Released;
import io.ticketing.wire.v03.reply.Reply;
import io.ticketing.wire.v03.reply.Skipped;
import io.ticketing.wire.v03.reply.TimedOut;
import io.ticketing.wire.v03.request.Acquire;
import io.ticketing.wire.v03.request.Release;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A wire protocol 0.3 connection after its handshake. See {@code docs/wire.md}. */
final class Session03 extends Session {
    private static final Logger LOG = LoggerFactory.getLogger(Session03.class);

    /**
     * The interval between keep-alives. It is well below the idle timeouts of proxies. It is above the 5 s that a reply
     * may be overdue by default, so that the answer to a keep-alive does not hide an overdue reply.
     */
    private static final int KEEP_ALIVE_SECONDS = 6;

    private final InFlight03 inFlight = new InFlight03();
    private final boolean isOurServer;
    /** The longest lease of the acquires that were forgotten, or 0 if there was none. */
    private int forgottenLeaseSeconds;

    /** The probes of this session that are not answered yet. */
    private int openProbes;

    private boolean hasSkipped;
    private boolean serverSendsKeepAlives;
    private @Nullable Runnable onAccepted;

    Session03(Channel channel, ClientOptions options, boolean isOurServer, SessionEvents events) {
        super(WireVersion.V0_3, KEEP_ALIVE_SECONDS, channel, options, events);
        this.isOurServer = isOurServer;
    }

    @Override
    Optional<Refusal> send(PendingAcquire acquire, long nowNanos) {
        Optional<Refusal> problem = RequestRules.validateFor03(acquire.request.keys());
        if (problem.isEmpty()) {
            return inFlight.add(acquire) ? write(acquire, nowNanos) : RequestRules.ownerInUse(acquire);
        }
        return problem;
    }

    private Optional<Refusal> write(PendingAcquire acquire, long nowNanos) {
        AcquireRequest request = acquire.request;
        Acquire message = new Acquire(
                acquire.remainingWaitSeconds(nowNanos), request.leaseSeconds(), request.owner(), acquire.key());
        writer.write(acquire.tap, frame -> RequestEncoder.encode(message, frame));
        return Optional.empty();
    }

    @Override
    Optional<Refusal> send(PendingRelease release) {
        Optional<Refusal> problem = RequestRules.validateFor03(release.request.keys());
        if (problem.isEmpty()) {
            inFlight.add(release);
            writer.write(
                    release.tap,
                    frame -> RequestEncoder.encode(new Release(release.request.fencingToken(), release.key()), frame));
        }
        return problem;
    }

    @Override
    Optional<NodeName> node() {
        return Optional.empty();
    }

    @Override
    boolean awaitsReply() {
        return !inFlight.isEmpty();
    }

    @Override
    void forget(PendingRequest pending) {
        if (pending instanceof PendingAcquire acquire) {
            forgottenLeaseSeconds = Math.max(forgottenLeaseSeconds, acquire.request.leaseSeconds());
        }
        inFlight.remove(pending);
    }

    /**
     * Sends a lone LF only to our own server, because the wire defines it only as a reply. Another server gets a probe,
     * and only while a request could lose its position in a queue.
     */
    @Override
    void sendKeepAlive() {
        if (isOurServer) {
            writer.write(WireTap.NONE, RequestEncoder::encodeKeepAlive);
        } else if (awaitsReply()) {
            sendProbe();
        }
    }

    @Override
    void sendProbe() {
        openProbes++;
        Release probe = new Release(
                KeepAliveTimer.PROBE.fencingToken(), KeepAliveTimer.PROBE.keys().first());
        writer.write(WireTap.NONE, frame -> RequestEncoder.encode(probe, frame));
    }

    /**
     * Returns false for an idle connection to a server that does not answer keep-alives. Such a server is normally
     * silent, and requests that test whether it is alive would only fill its event log.
     */
    @Override
    boolean shouldProbeWhenSilent() {
        return serverSendsKeepAlives || awaitsReply();
    }

    /** This wire has no message that accepts a client, so the session asks for a reply. */
    @Override
    void whenAccepted(Duration timeout, Runnable next) {
        Runnable giveUp = () -> closeSilentConnection(ServerName.of(channel), timeout.toSeconds());
        Future<?> timer = channel.eventLoop().schedule(giveUp, timeout.toNanos(), TimeUnit.NANOSECONDS);
        var unused = channel.closeFuture().addListener(closed -> timer.cancel(false));
        onAccepted = () -> {
            onAccepted = null;
            timer.cancel(false);
            next.run();
        };
        sendProbe();
    }

    @Override
    void receive(Object message) {
        Reply reply = (Reply) message;
        if (onAccepted != null && showsAcceptance(reply)) {
            onAccepted.run();
        }
        handling(reply).run();
    }

    private static boolean showsAcceptance(Reply reply) {
        return switch (reply.type()) {
            case GRANTED, TIMED_OUT, BUSY, RELEASED, NOT_CURRENT, MOVED, LEADER_CHANGED -> true;
            case ERROR -> !((ErrorReply) reply).reason().equals(ErrorReply.AUTH_FAILED);
            case KEEP_ALIVE, SKIPPED -> false;
        };
    }

    private Runnable handling(Reply reply) {
        return switch (reply.type()) {
            case GRANTED -> () -> granted((Granted) reply);
            case TIMED_OUT -> () -> timedOut((TimedOut) reply);
            case BUSY -> () -> busy((Busy) reply);
            case RELEASED -> () -> released((Released) reply);
            case NOT_CURRENT -> () -> notCurrent((NotCurrent) reply);
            case SKIPPED -> () -> skipped((Skipped) reply);
            case MOVED -> () -> moved((Moved) reply);
            case LEADER_CHANGED ->
                () -> events.leaderChanged(new NodeName.Advertised(((LeaderChanged) reply).leader()));
            case ERROR -> () -> error((ErrorReply) reply);
            case KEEP_ALIVE -> () -> serverSendsKeepAlives = true;
        };
    }

    /**
     * Logs a reply that could not be decoded. Only the first is logged, because a newer server may send such replies
     * all the time.
     */
    private void skipped(Skipped skipped) {
        if (!hasSkipped) {
            hasSkipped = true;
            LOG.warn(
                    "{} sent a reply that this client cannot decode: {}. Such replies are skipped, and are not logged again.",
                    ServerName.of(channel),
                    skipped);
        }
    }

    private void granted(Granted granted) {
        PendingAcquire acquire = takeAcquire(granted.owner(), granted.key(), granted);
        if (acquire == null) {
            events.unwantedGrant(
                    new ReleaseRequest(KeySet.of(granted.key()), granted.fencingToken()),
                    Duration.ofSeconds(forgottenLeaseSeconds > 0 ? forgottenLeaseSeconds : WireLimits.MAX_SECONDS));
        } else {
            deliver(acquire, granted.fencingToken());
        }
    }

    private void timedOut(TimedOut timedOut) {
        PendingAcquire acquire = takeAcquire(timedOut.owner(), timedOut.key(), timedOut);
        if (acquire != null) {
            acquire.completeTimedOut();
        }
    }

    private void busy(Busy busy) {
        PendingAcquire acquire = takeAcquire(busy.owner(), busy.key(), busy);
        if (acquire != null) {
            acquire.completeBusy();
        }
    }

    private void released(Released released) {
        PendingRelease release = takeRelease(released.fencingToken(), released.key(), released);
        if (release != null) {
            release.released();
        }
    }

    private void notCurrent(NotCurrent notCurrent) {
        // All probes get the same reply. A caller's probe must not complete early with the reply to an older one.
        if (openProbes > 0 && notCurrent.fencingToken() == KeepAliveTimer.PROBE.fencingToken()) {
            openProbes--;
            var unused = answered(null, notCurrent);
            return;
        }
        PendingRelease release = takeRelease(notCurrent.fencingToken(), notCurrent.key(), notCurrent);
        if (release != null) {
            release.notCurrent();
        }
    }

    private @Nullable PendingAcquire takeAcquire(long owner, Key key, Reply reply) {
        return answered(inFlight.takeAcquire(owner, key), reply);
    }

    private @Nullable PendingRelease takeRelease(long fencingToken, Key key, Reply reply) {
        return answered(inFlight.takeRelease(fencingToken, key), reply);
    }

    private <P extends PendingRequest> @Nullable P answered(@Nullable P pending, Reply reply) {
        recordServed();
        if (pending != null) {
            tapReply(pending, frame -> ReplyEncoder.encode(reply, frame));
        }
        leaveIfAllAnswered();
        return pending;
    }

    private void moved(Moved moved) {
        turnAway(moved, new SessionEnd.Redirected(new NodeName.Advertised(moved.leader()), hasServed()));
    }

    /** Ends the session after a reply that names no request, and so answers all that are open. */
    private void turnAway(Reply reply, SessionEnd end) {
        unanswered().forEach(pending -> tapReply(pending, frame -> ReplyEncoder.encode(reply, frame)));
        endWith(end);
    }

    private void error(ErrorReply error) {
        LOG.info("{} reported the error {}.", ServerName.of(channel), KeyText.escaped(error.reason()));
        switch (error.reason()) {
            case ErrorReply.AUTH_FAILED -> endWith(new SessionEnd.Rejected(tokenRefused()));
            case ErrorReply.NOT_ACTIVE ->
                turnAway(
                        error,
                        declined(Refusal.Reason.NOT_ACTIVE, Problem.of("node.inactive", ServerName.of(channel))));
            case ErrorReply.NO_LEADER ->
                turnAway(
                        error,
                        declined(Refusal.Reason.NO_LEADER, Problem.of("node.leaderless", ServerName.of(channel))));
            default -> {
                // Other errors do not identify a request, so no request can be completed with them.
            }
        }
    }

    private Refusal tokenRefused() {
        return new Refusal(Refusal.Reason.AUTH_FAILED, Problem.of("token.refused", ServerName.of(channel)));
    }

    /**
     * Returns the reason for closing the connection to a node that is inactive or knows no leader. If the node served
     * requests earlier on this connection, it may have executed the unanswered ones.
     */
    private SessionEnd declined(Refusal.Reason reason, Problem what) {
        return new SessionEnd.Declined(new Refusal(reason, what), hasServed());
    }

    @Override
    List<PendingRequest> unanswered() {
        return inFlight.all();
    }

    @Override
    boolean mayGetGrant() {
        return forgottenLeaseSeconds > 0 || inFlight.hasAcquires();
    }
}
