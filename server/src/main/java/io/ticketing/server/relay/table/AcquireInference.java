package io.ticketing.server.relay.table;

import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.DeadlineHeap;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.loop.LockWatcher;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;

/**
 * Follows acquires from request to reply. The server does not say that it has queued a request, so an acquire counts as
 * a waiter if its keys seem taken, or if no reply arrives soon.
 */
final class AcquireInference {
    /** An acquire of keys that seem free counts as a waiter after this time, because their holder may be unknown. */
    static final long REPLY_NANOS = 250_000_000L;

    private final SeenLocks locks;
    private final SeenLeader leader;
    private final GrantInference grants;
    private final LockWatcher watchers;
    /** The unanswered acquires that are not waiters, but may become waiters. */
    private final DeadlineHeap<SeenAcquire> undecided = new DeadlineHeap<>();

    AcquireInference(SeenLocks locks, SeenLeader leader, GrantInference grants, LockWatcher watchers) {
        this.locks = locks;
        this.leader = leader;
        this.grants = grants;
        this.watchers = watchers;
    }

    /** Starts to follow an acquire. Either {@link #answered}, {@link #declined} or {@link #dropped} must follow. */
    SeenAcquire track(RelayedRequest.Acquire request, SeenConnection connection) {
        return new SeenAcquire(request, connection, locks.pin(request.keys()));
    }

    /** Shows a new acquire, unless it was sent to a node that will probably redirect it. */
    void requested(SeenAcquire acquire) {
        long nowNanos = acquire.request.atNanos();
        if (acquire.connection.node == leader.node()) {
            boolean waits = acquire.request.waitSeconds() > 0 && seemsTaken(acquire, nowNanos);
            contend(acquire, nowNanos);
            if (waits) {
                queue(acquire, nowNanos);
                return;
            }
        }
        awaitReply(acquire, nowNanos);
    }

    private static boolean seemsTaken(SeenAcquire acquire, long nowNanos) {
        for (SeenKey key : acquire.keys) {
            if (key.seemsTaken(nowNanos)) {
                return true;
            }
        }
        return false;
    }

    private void awaitReply(SeenAcquire acquire, long nowNanos) {
        if (acquire.mayWait()) {
            acquire.deadlineNanos = nowNanos + REPLY_NANOS;
            undecided.add(acquire);
        }
    }

    private void contend(SeenAcquire acquire, long nowNanos) {
        announce(acquire, nowNanos);
        if (!acquire.isContending) {
            acquire.isContending = true;
            acquire.keys.forEach(key -> key.addContender(acquire));
        }
    }

    private void announce(SeenAcquire acquire, long nowNanos) {
        if (!acquire.isAnnounced) {
            acquire.isAnnounced = true;
            RelayedRequest.Acquire request = acquire.request;
            watchers.onCommand(
                    new Command.Acquire(
                            acquire.requester(),
                            request.keys(),
                            request.owner(),
                            acquire.waitNanos(),
                            acquire.leaseNanos()),
                    nowNanos);
        }
    }

    private void queue(SeenAcquire acquire, long nowNanos) {
        int position = locks.enqueue(acquire, nowNanos);
        RelayedRequest.Acquire request = acquire.request;
        watchers.onEffect(
                new Effect.Queued(
                        acquire.requester(),
                        request.keys(),
                        request.owner(),
                        acquire.waitNanos(),
                        acquire.leaseNanos(),
                        position),
                nowNanos);
    }

    /** Makes waiters of the acquires that the leader has left unanswered for {@link #REPLY_NANOS}. */
    void advance(long nowNanos) {
        for (SeenAcquire due = undecided.firstEnded(nowNanos); due != null; due = undecided.firstEnded(nowNanos)) {
            undecided.remove(due);
            if (due.connection.node == leader.node()) {
                contend(due, nowNanos);
                queue(due, nowNanos);
            } else {
                awaitReply(due, nowNanos);
            }
        }
    }

    /** Applies a reply that grants the keys, or that refuses them as timed out or busy. */
    void answered(SeenAcquire acquire, RelayedReply.Answer answer) {
        long nowNanos = answer.atNanos();
        RelayedRequest.Acquire request = acquire.request;
        announce(acquire, nowNanos);
        if (answer.outcome() == RelayedReply.Outcome.GRANTED) {
            // The acquire is still a waiter here, so that a release that it has overtaken counts as a handover.
            MatrixRow row = grants.granted(acquire, answer.fencingToken(), nowNanos);
            leave(acquire, row, nowNanos);
        } else if (answer.outcome() == RelayedReply.Outcome.BUSY) {
            withdraw(acquire, nowNanos);
            // The wire does not name the limit, and events do not show it.
            watchers.onEffect(
                    new Effect.Busy(acquire.requester(), request.keys(), request.owner(), Effect.Limit.WAITERS),
                    nowNanos);
        } else {
            MatrixRow row = acquire.isQueued || request.waitSeconds() > 0 ? MatrixRow.A4 : MatrixRow.A3;
            long waitedNanos = row == MatrixRow.A4 ? nowNanos - request.atNanos() : 0;
            leave(acquire, row, nowNanos);
            watchers.onEffect(
                    new Effect.TimedOut(acquire.requester(), row, request.keys(), request.owner(), waitedNanos),
                    nowNanos);
        }
        locks.unpin(acquire.keys);
    }

    /** Forgets an acquire that the node has not carried out, or whose outcome the node does not know. */
    void declined(SeenAcquire acquire, long nowNanos) {
        withdraw(acquire, nowNanos);
        locks.unpin(acquire.keys);
    }

    /** Forgets an acquire whose connection has closed. */
    void dropped(SeenAcquire acquire, long nowNanos) {
        if (acquire.isQueued) {
            RelayedRequest.Acquire request = acquire.request;
            watchers.onEffect(
                    new Effect.WaiterDropped(
                            acquire.requester(), request.keys(), request.owner(), acquire.waitedNanos(nowNanos)),
                    nowNanos);
        }
        leave(acquire, MatrixRow.DISCONNECT, nowNanos);
        locks.unpin(acquire.keys);
    }

    /** Takes an acquire out of the queues, because its node no longer leads. A reply may still arrive. */
    void suspend(SeenAcquire acquire, long nowNanos) {
        withdraw(acquire, nowNanos);
        awaitReply(acquire, nowNanos);
    }

    /** Takes an acquire out of the queues without an event. */
    private void withdraw(SeenAcquire acquire, long nowNanos) {
        if (acquire.isQueued) {
            watchers.onReplicated(acquire.request.keys(), nowNanos);
        }
        leave(acquire, MatrixRow.A4, nowNanos);
    }

    private void leave(SeenAcquire acquire, MatrixRow row, long nowNanos) {
        undecided.remove(acquire);
        if (acquire.isQueued) {
            locks.dequeue(acquire, row, nowNanos);
        }
        if (acquire.isContending) {
            acquire.isContending = false;
            acquire.keys.forEach(key -> key.removeContender(acquire));
        }
    }
}
