package io.ticketing.server.lock;

import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Handles the waiters and undelivered grants of a closed connection. See "published clients" in {@code docs/wire.md}.
 */
final class DisconnectRules {
    private final LockTableStore store;
    private final Handover handover;
    private final Consumer<? super Effect> sink;

    DisconnectRules(LockTableStore store, Handover handover, Consumer<? super Effect> sink) {
        this.store = store;
        this.handover = handover;
        this.sink = sink;
    }

    /**
     * Drops the connection's waiters and keeps its grants. Free keys that were kept for those waiters go to the next in
     * line, but only after all of the connection's waiters are removed, so that none of them can be granted a key.
     */
    void dropWaiters(long connection, long nowNanos) {
        List<KeyEntry> left = new ArrayList<>();
        for (Waiter waiter : store.waitersOf(connection)) {
            store.dequeue(waiter, MatrixRow.DISCONNECT, nowNanos);
            emitDropped(waiter, nowNanos);
            left.addAll(waiter.entries());
        }
        handover.offer(left, MatrixRow.DISCONNECT, nowNanos);
    }

    private void emitDropped(Waiter waiter, long nowNanos) {
        Command.Acquire request = waiter.request();
        sink.accept(new Effect.WaiterDropped(
                request.requester(), request.keys(), request.owner(), waiter.waitedNanos(nowNanos)));
    }

    /**
     * Releases a grant whose reply could not be delivered, if the grant is still current. A grant that went to a retry
     * and replaced the same client's earlier grant stays, because the client may be working under that earlier grant;
     * see {@link ReclaimRules}.
     */
    void returnGrant(Command.ReturnGrant undelivered, long nowNanos) {
        Grant grant = store.findGrant(undelivered.keys(), undelivered.fencingToken());
        if (undelivered.reclaimed() && grant instanceof InheritedGrant unheard) {
            unheard.setHolderSeen(false);
        } else if (grant != null) {
            store.end(grant, MatrixRow.DISCONNECT, nowNanos);
            sink.accept(new Effect.GrantReturned(grant.keys(), grant.owner(), grant.token()));
            handover.offer(grant.entries(), MatrixRow.DISCONNECT, nowNanos);
        }
    }
}
