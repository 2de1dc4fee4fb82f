package io.ticketing.client;

import io.netty.channel.Channel;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.WireVersion;
import io.ticketing.wire.v04.ReplyEncoder;
import io.ticketing.wire.v04.RequestEncoder;
import io.ticketing.wire.v04.reply.Answer;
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
 * The conversation of one wire 0.4 connection after its handshake. Request ids rise from 1; a second answer, or one that
 * does not answer its request, ends the connection. Source: {@code docs/wire.md}, wire 0.4.
 */
final class Session04 extends Session {
    /** Longer than on wire 0.3, because each keep-alive is a request that the server counts. Most waits are shorter and send none. */
    private static final int KEEP_ALIVE_SECONDS = 10;

    private static final long NO_PROBE = 0;

    private final ClientOptions options;
    private final Map<Long, Pending> inFlight = new LinkedHashMap<>();
    private long lastRequestId;
    private long probeId = NO_PROBE;

    Session04(Channel channel, ClientOptions options, SessionEvents events) {
        super(WireVersion.V0_4, KEEP_ALIVE_SECONDS, channel, options, events);
        this.options = options;
    }

    @Override
    Optional<Refusal> send(PendingAcquire acquire, long nowNanos) {
        AcquireRequest request = acquire.request;
        Optional<Refusal> problem = RequestRules.problemOn04(request);
        if (problem.isEmpty()) {
            Acquire message = new Acquire(
                    take(acquire), acquire.remainingWaitSeconds(nowNanos), request.leaseSeconds(), request.keys());
            writer.write(acquire.tap, frame -> RequestEncoder.encode(message, frame));
        }
        return problem;
    }

    @Override
    Optional<Refusal> send(PendingRelease release) {
        ReleaseRequest request = release.request;
        Optional<Refusal> problem = RequestRules.problemOn04(request);
        if (problem.isEmpty()) {
            Release message = new Release(take(release), request.fencingToken(), request.keys());
            writer.write(release.tap, frame -> RequestEncoder.encode(message, frame));
        }
        return problem;
    }

    private long take(Pending pending) {
        lastRequestId++;
        inFlight.put(lastRequestId, pending);
        return lastRequestId;
    }

    @Override
    boolean awaitsReply() {
        return inFlight.values().stream().anyMatch(pending -> !pending.future().isDone());
    }

    /** Its id stays known, since its answer may still come; a server that owes too many answers is left. */
    @Override
    void forget(Pending pending) {
        if (inFlight.size() > 2 * options.maxInFlight()) {
            endWith(new SessionEnd.Lost(Problem.of("owed", inFlight.size())));
        }
    }

    /** This wire has no keep-alive. A probe stands in for one, but only while a waiter has a place to lose. */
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
    boolean expectsSignsOfLife() {
        return awaitsReply();
    }

    @Override
    void receive(Object message) {
        if (message instanceof Answer answer) {
            answer(answer);
        } else {
            addressOf(((LeaderChanged) message).leaderSlot()).ifPresent(events::leaderIs);
        }
    }

    private Optional<String> addressOf(int slot) {
        return slot < options.addresses().size()
                ? Optional.of(options.addresses().get(slot).toString())
                : Optional.empty();
    }

    private void answer(Answer answer) {
        if (answer.requestId() == probeId) {
            // Any answer will do. Acting on the refusal of an overloaded leader would cost the waiters their places.
            probeId = NO_PROBE;
            return;
        }
        Pending pending = inFlight.get(answer.requestId());
        if (pending == null || !Answers04.isFor(pending, answer)) {
            endWith(new SessionEnd.Lost(Problem.of("wire04", answer)));
            return;
        }
        showReply(pending, frame -> ReplyEncoder.encode(answer, frame));
        inFlight.remove(answer.requestId());
        Optional<String> leader = answer instanceof Moved moved ? addressOf(moved.leaderSlot()) : Optional.empty();
        leader.ifPresentOrElse(address -> moved(pending, address), () -> servedOrNot(pending, answer));
        leaveIfNothingIsOwed();
    }

    /** The others in flight have answers of their own coming, which would be lost if this ended at once. */
    private void moved(Pending pending, String leader) {
        nodeSwitch.leaveSoon(new SessionEnd.Redirected(leader, true));
        if (!pending.future().isDone()) {
            events.moved(pending, new SessionEnd.Redirected(leader, false));
        }
    }

    private void servedOrNot(Pending pending, Answer answer) {
        Answers04.notServed(answer)
                .ifPresentOrElse(refusal -> notServed(pending, refusal), () -> served(pending, answer));
    }

    private void notServed(Pending pending, Refusal refusal) {
        if (options.addresses().size() > 1) {
            nodeSwitch.leaveUnlessServed(new SessionEnd.Declined(refusal, true));
        }
        if (!pending.future().isDone()) {
            events.notServed(pending, refusal);
        }
    }

    private void served(Pending pending, Answer answer) {
        nodeSwitch.stay();
        if (pending.future().isDone()) {
            Answers04.tokenOf(answer).ifPresent(token -> giveBack((PendingAcquire) pending, token));
        } else {
            Answers04.completion(pending, answer).run();
        }
    }

    /** A grant that nobody waits for any more would be held by nobody until its lease ends. */
    private void giveBack(PendingAcquire acquire, long fencingToken) {
        ReleaseRequest request = new ReleaseRequest(acquire.request.keys(), fencingToken);
        PendingRelease release = new PendingRelease(request, WireTap.NONE, 0, Duration.ZERO);
        release.future.cancel(false);
        var unused = send(release);
    }

    @Override
    List<Pending> drain() {
        List<Pending> unanswered = new ArrayList<>(inFlight.values());
        unanswered.removeIf(pending -> pending.future().isDone());
        inFlight.clear();
        return unanswered;
    }
}
