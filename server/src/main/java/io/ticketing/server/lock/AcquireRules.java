package io.ticketing.server.lock;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Effect.Limit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an acquire is granted, queued or refused. It implements cases A1 to A5 of the specification,
 * {@code docs/matrix.md}.
 */
final class AcquireRules {
    private final LockLimits limits;
    private final LockTableStore store;
    private final Handover handover;
    private final Consumer<? super Effect> sink;

    AcquireRules(LockLimits limits, LockTableStore store, Handover handover, Consumer<? super Effect> sink) {
        this.limits = limits;
        this.store = store;
        this.handover = handover;
        this.sink = sink;
    }

    /** Answers the request or queues it. */
    void apply(Command.Acquire request, long nowNanos) {
        switch (stateOf(request, nowNanos)) {
            case TAKEN -> refuseOrQueue(request, nowNanos);
            case UNREGISTERED -> registerUnlessFull(request, nowNanos);
            case EXPIRED -> takeOverUnlessFull(request, nowNanos);
        }
    }

    /** The combined state of a request's keys. */
    private enum State {
        /**
         * At least one key has a holder whose lease is still running, or is kept free for a first waiter that still
         * needs other keys. During the grace period, that is assumed of every key.
         */
        TAKEN,
        /** The lock table has no entry for any of the keys. */
        UNREGISTERED,
        /**
         * At least one key has a holder whose lease has expired, and the lock table has no entry for the other keys.
         */
        EXPIRED
    }

    private State stateOf(Command.Acquire request, long nowNanos) {
        if (store.isInGrace()) {
            return State.TAKEN;
        }
        State state = State.UNREGISTERED;
        for (Key key : request.keys().keys()) {
            KeyEntry entry = store.find(key);
            if (entry != null && !entry.isExpired(nowNanos)) {
                return State.TAKEN;
            }
            if (entry != null) {
                state = State.EXPIRED;
            }
        }
        return state;
    }

    private void refuseOrQueue(Command.Acquire request, long nowNanos) {
        if (request.waitNanos() == 0) {
            a3TimeOutAtOnce(request);
        } else {
            queueLimit(request).ifPresentOrElse(limit -> a5Busy(request, limit), () -> a4Queue(request, nowNanos));
        }
    }

    private void registerUnlessFull(Command.Acquire request, long nowNanos) {
        if (exceedsKeyLimit(request)) {
            a5Busy(request, Limit.KEYS);
        } else {
            a1Register(request, nowNanos);
        }
    }

    private void takeOverUnlessFull(Command.Acquire request, long nowNanos) {
        if (exceedsKeyLimit(request)) {
            a5Busy(request, Limit.KEYS);
        } else {
            a2TakeOver(request, nowNanos);
        }
    }

    private void a1Register(Command.Acquire request, long nowNanos) {
        List<KeyEntry> entries = store.register(request.keys());
        sink.accept(store.grant(request, entries, MatrixRow.A1, null, 0, nowNanos));
    }

    private void a2TakeOver(Command.Acquire request, long nowNanos) {
        List<KeyEntry> freed = endExpired(request, nowNanos);
        List<KeyEntry> entries = store.register(request.keys());
        sink.accept(store.grant(request, entries, MatrixRow.A2, null, 0, nowNanos));
        handover.offer(freed, MatrixRow.EXPIRY, nowNanos);
    }

    private void a3TimeOutAtOnce(Command.Acquire request) {
        sink.accept(new Effect.TimedOut(request.requester(), MatrixRow.A3, request.keys(), request.owner(), 0));
    }

    private void a4Queue(Command.Acquire request, long nowNanos) {
        Waiter waiter = store.enqueue(request, store.register(request.keys()), nowNanos);
        sink.accept(new Effect.Queued(
                request.requester(),
                request.keys(),
                request.owner(),
                request.waitNanos(),
                request.leaseNanos(),
                waiter.position()));
    }

    private void a5Busy(Command.Acquire request, Limit limit) {
        sink.accept(new Effect.Busy(request.requester(), request.keys(), request.owner(), limit));
    }

    /** Ends the expired grants on the request's keys, and returns all keys that those grants held. */
    private List<KeyEntry> endExpired(Command.Acquire request, long nowNanos) {
        List<KeyEntry> freed = new ArrayList<>();
        for (Key key : request.keys().keys()) {
            Grant grant = grantOn(key);
            if (grant != null) {
                store.end(grant, MatrixRow.EXPIRY, nowNanos);
                sink.accept(grant.expired(nowNanos));
                freed.addAll(grant.entries());
            }
        }
        return freed;
    }

    private @Nullable Grant grantOn(Key key) {
        KeyEntry entry = store.find(key);
        return entry == null ? null : entry.grant();
    }

    private Optional<Limit> queueLimit(Command.Acquire request) {
        if (hasFullQueue(request)) {
            return Optional.of(Limit.WAITERS_PER_KEY);
        }
        if (store.waiters() >= limits.waiters()) {
            return Optional.of(Limit.WAITERS);
        }
        return exceedsKeyLimit(request) ? Optional.of(Limit.KEYS) : Optional.empty();
    }

    private boolean hasFullQueue(Command.Acquire request) {
        for (Key key : request.keys().keys()) {
            KeyEntry entry = store.find(key);
            if (entry != null && entry.waiterCount() >= limits.waitersPerKey()) {
                return true;
            }
        }
        return false;
    }

    private boolean exceedsKeyLimit(Command.Acquire request) {
        if (store.keys() + request.keys().size() <= limits.keys()) {
            return false;
        }
        int needed = 0;
        for (Key key : request.keys().keys()) {
            needed += store.find(key) == null ? 1 : 0;
        }
        // A request that adds no key is served even above the limit, because a new leader may start with more keys than
        // its limit allows.
        return needed > 0 && store.keys() + needed > limits.keys();
    }
}
