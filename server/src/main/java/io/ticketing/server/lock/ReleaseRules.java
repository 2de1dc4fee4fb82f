package io.ticketing.server.lock;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a release succeeds, and what happens to its keys. It implements cases R1 to R4 of the specification,
 * {@code docs/matrix.md}.
 */
final class ReleaseRules {
    private final LockTableStore store;
    private final Handover handover;
    private final Consumer<? super Effect> sink;

    ReleaseRules(LockTableStore store, Handover handover, Consumer<? super Effect> sink) {
        this.store = store;
        this.handover = handover;
        this.sink = sink;
    }

    /** Answers the request. An expired grant can still be released as long as nothing has taken its keys. */
    void apply(Command.Release request, long nowNanos) {
        Grant named = store.findGrant(request.keys(), request.fencingToken());
        if (named == null) {
            refuse(request);
        } else if (!isOf(named, request.keys())) {
            r3OtherKeySet(request, named);
        } else if (named.hasWaiters()) {
            r1HandOver(request, named, nowNanos);
        } else {
            r2Delete(request, named, nowNanos);
        }
    }

    /**
     * Returns whether the given keys are exactly the grant's keys. The two sets are known to overlap, so two single
     * keys need no comparison.
     */
    private static boolean isOf(Grant grant, KeySet someOfThem) {
        boolean isSingle = grant.keyCount() == 1 && someOfThem.isSingle();
        return isSingle || grant.keys().equals(someOfThem);
    }

    private void r1HandOver(Command.Release request, Grant grant, long nowNanos) {
        release(request, grant, MatrixRow.R1, nowNanos);
    }

    private void r2Delete(Command.Release request, Grant grant, long nowNanos) {
        release(request, grant, MatrixRow.R2, nowNanos);
    }

    private void release(Command.Release request, Grant grant, MatrixRow row, long nowNanos) {
        store.end(grant, row, nowNanos);
        sink.accept(new Effect.Released(
                request.requester(),
                row,
                request.keys(),
                grant.owner(),
                grant.token(),
                grant.heldNanos(nowNanos),
                grant.connection(),
                grant.inheritedGrantee()));
        handover.offer(grant.entries(), row, nowNanos);
    }

    private void refuse(Command.Release request) {
        Grant holder = firstHolderOf(request.keys());
        if (holder == null) {
            r4NobodyHoldsIt(request);
        } else {
            r3TokenDiffers(request, holder);
        }
    }

    private void r3TokenDiffers(Command.Release request, Grant holder) {
        sink.accept(notCurrent(request, MatrixRow.R3, holder.token(), holder.owner()));
    }

    private void r4NobodyHoldsIt(Command.Release request) {
        sink.accept(notCurrent(request, MatrixRow.R4, 0, 0));
    }

    private void r3OtherKeySet(Command.Release request, Grant named) {
        if (named instanceof InheritedGrant inherited) {
            inherited.setHolderSeen(true);
        }
        sink.accept(new Effect.OtherKeySet(request.requester(), request.keys(), named.token(), named.keys()));
    }

    private static Effect notCurrent(Command.Release request, MatrixRow row, long currentToken, long currentOwner) {
        return new Effect.NotCurrent(
                request.requester(), row, request.keys(), request.fencingToken(), currentToken, currentOwner);
    }

    private @Nullable Grant firstHolderOf(KeySet keys) {
        for (Key key : keys.keys()) {
            KeyEntry entry = store.find(key);
            if (entry != null && entry.isHeld()) {
                return entry.grant();
            }
        }
        return null;
    }
}
