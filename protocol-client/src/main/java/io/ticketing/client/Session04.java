package io.ticketing.client;

import io.netty.channel.Channel;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.WireVersion;
import io.ticketing.wire.v04.ReplyEncoder;
import io.ticketing.wire.v04.RequestEncoder;
import io.ticketing.wire.v04.WireLimits;
import io.ticketing.wire.v04.reply.Answer;
import io.ticketing.wire.v04.reply.Indeterminate;
import io.ticketing.wire.v04.reply.LeaderChanged;
import io.ticketing.wire.v04.reply.Moved;
import io.ticketing.wire.v04.request.Acquire;
import io.ticketing.wire.v04.request.Release;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A wire protocol 0.4 connection after its handshake. Request ids rise, usually from 1. A duplicate answer, or an answer
 * that does not fit its request, closes the connection. See {@code docs/wire.md}.
 */
final class Session04 extends Session {
    /**
     * The interval between keep-alives. It is longer than on wire protocol 0.3, because the server counts each
     * keep-alive as a request. Most waits end before the first keep-alive.
     */
    private static final int KEEP_ALIVE_SECONDS = 10;

    private static final long NO_PROBE = 0;

    private final ClientOptions options;
    private final Optional<NodeName> node;
    private final Map<Long, PendingRequest> inFlight = new LinkedHashMap<>();
    private long lastRequestId;
    private long probeId = NO_PROBE;

    Session04(Channel channel, ClientOptions options, Optional<NodeName> node, SessionEvents events) {
        super(WireVersion.V0_4, KEEP_ALIVE_SECONDS, channel, options, events);
        this.options = options;
        this.node = node;
    }

    @Override
    Optional<NodeName> node() {
        return node;
    }

    @Override
    Optional<Refusal> send(PendingAcquire acquire, long nowNanos) {
        AcquireRequest request = acquire.request;
        Optional<Refusal> problem = RequestRules.validateFor04(request);
        if (problem.isEmpty()) {
            Acquire message = new Acquire(
                    take(acquire, acquire.idAfter(lastRequestId)),
                    acquire.remainingWaitSeconds(nowNanos),
                    request.leaseSeconds(),
                    request.keys());
            writer.write(acquire.tap, frame -> RequestEncoder.encode(message, frame));
        }
        return problem;
    }

    @Override
    Optional<Refusal> send(PendingRelease release) {
        ReleaseRequest request = release.request;
        Optional<Refusal> problem = RequestRules.validateFor04(request);
        if (problem.isEmpty()) {
            Release message = new Release(take(release, lastRequestId + 1), request.fencingToken(), request.keys());
            writer.write(release.tap, frame -> RequestEncoder.encode(message, frame));
        }
        return problem;
    }

    private long take(PendingRequest pending, long requestId) {
        lastRequestId = requestId;
        inFlight.put(lastRequestId, pending);
        return lastRequestId;
    }

    @Override
    boolean awaitsReply() {
        return inFlight.values().stream().anyMatch(pending -> !pending.future().isDone());
    }

    /**
     * Leaves the request registered although its caller no longer waits, because the reply may still arrive. Closes the
     * connection if too many replies are outstanding.
     */
    @Override
    void forget(PendingRequest pending) {
        if (inFlight.size() > 2 * options.maxInFlight()) {
            endWith(new SessionEnd.Lost(Problem.of("owed", inFlight.size())));
        }
    }

    /**
     * Sends a release that changes nothing, because wire protocol 0.4 has no keep-alive frame. It does so only while a
     * request is waiting and could lose its position in a queue.
     */
    @Override
    void sendKeepAlive() {
        if (awaitsReply()) {
            sendProbe();
        }
    }

    @Override
    void sendProbe() {
        if (probeId == NO_PROBE) {
            probeId = ++lastRequestId;
            Release probe = new Release(probeId, KeepAliveTimer.PROBE.fencingToken(), KeepAliveTimer.PROBE.keys());
            writer.write(WireTap.NONE, frame -> RequestEncoder.encode(probe, frame));
        }
    }

    @Override
    boolean shouldProbeWhenSilent() {
        return awaitsReply();
    }

    @Override
    void whenAccepted(Duration timeout, Runnable next) {
        next.run();
    }

    @Override
    void receive(Object message) {
        if (message instanceof Answer answer) {
            answer(answer);
        } else {
            nodeAt(((LeaderChanged) message).leaderSlot()).ifPresent(events::leaderChanged);
        }
    }

    private static Optional<NodeName> nodeAt(int slot) {
        return slot == WireLimits.NO_SLOT ? Optional.empty() : Optional.of(new NodeName.Slot(slot));
    }

    private void answer(Answer answer) {
        if (answer.requestId() == probeId) {
            // Any answer to the keep-alive request shows that the server is alive. Leaving an overloaded leader that
            // refused it would cost the waiters their queue positions.
            probeId = NO_PROBE;
            return;
        }
        PendingRequest pending = inFlight.get(answer.requestId());
        if (pending == null || !Answers04.isValidFor(pending, answer)) {
            endWith(new SessionEnd.Lost(Problem.of("wire04", answer)));
            return;
        }
        tapReply(pending, frame -> ReplyEncoder.encode(answer, frame));
        inFlight.remove(answer.requestId());
        Optional<NodeName> leader = answer instanceof Moved moved ? nodeAt(moved.leaderSlot()) : Optional.empty();
        leader.ifPresentOrElse(named -> moved(pending, named), () -> servedOrNot(pending, answer));
        leaveIfAllAnswered();
    }

    /**
     * Handles a redirect. The session stays open briefly, so that the answers to the other requests in flight are not
     * lost.
     */
    private void moved(PendingRequest pending, NodeName leader) {
        nodeSwitch.leaveSoon(new SessionEnd.Redirected(leader, true));
        if (!pending.future().isDone()) {
            events.moved(pending, new SessionEnd.Redirected(leader, false));
        }
    }

    private void servedOrNot(PendingRequest pending, Answer answer) {
        Answers04.retryableRefusal(answer)
                .ifPresentOrElse(
                        refusal -> notServed(pending, answer.requestId(), refusal), () -> served(pending, answer));
    }

    private void notServed(PendingRequest pending, long requestId, Refusal refusal) {
        // Even a single address can lead to other nodes of the cluster.
        if (node.isPresent() || options.addresses().size() > 1) {
            nodeSwitch.leaveUnlessServed(
                    new SessionEnd.Declined(refusal, true), requestId, () -> lastRequestId, this::awaitsReply);
        }
        if (!pending.future().isDone()) {
            events.notServed(pending, refusal);
        }
    }

    private void served(PendingRequest pending, Answer answer) {
        nodeSwitch.stay();
        recordServed();
        if (answer instanceof Indeterminate
                && options.retry()
                && pending instanceof PendingRelease release
                && !release.future.isDone()) {
            events.undecided(release, new Refusal(Refusal.Reason.NO_LEADER, Problem.of("lost.leadership")));
        } else {
            Answers04.completion(pending, answer, this).run();
        }
    }

    @Override
    boolean mayGetGrant() {
        return inFlight.values().stream().anyMatch(PendingAcquire.class::isInstance);
    }

    @Override
    List<PendingRequest> unanswered() {
        List<PendingRequest> unanswered = new ArrayList<>(inFlight.values());
        unanswered.removeIf(pending -> pending.future().isDone());
        return unanswered;
    }
}
