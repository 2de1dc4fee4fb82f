package io.ticketing.server.lock;

import io.ticketing.protocol.MatrixRow;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles a reclaim: a client repeats an acquire because the reply was lost with an earlier leader, and the retry
 * replaces the grant of the first attempt. See "reclaiming a grant" in {@code docs/matrix.md}.
 *
 * <p>The lock table cannot distinguish a retry from an abandoned attempt that arrives late, while its client works
 * under the grant of a later attempt. So a reclaim must never free the key before the replaced lease would have
 * expired.
 */
final class ReclaimRules {
    private final LockTableStore store;
    private final Consumer<? super Effect> sink;

    ReclaimRules(LockTableStore store, Consumer<? super Effect> sink) {
        this.store = store;
        this.sink = sink;
    }

    /**
     * Grants the key if the request is a retry that may replace its client's grant from an earlier leader, and returns
     * whether it did. The key's waiters keep their positions.
     */
    boolean reclaim(Command.Acquire request, long nowNanos) {
        InheritedGrant lost = reclaimableBy(request, nowNanos);
        if (lost == null) {
            return false;
        }
        long leaseNanos = Math.max(request.leaseNanos(), lost.endNanos() - nowNanos);
        Command.Acquire retry = new Command.Acquire(
                request.requester(), request.keys(), request.owner(), request.waitNanos(), leaseNanos);
        store.end(lost, MatrixRow.DISCONNECT, nowNanos);
        sink.accept(new Effect.GrantReturned(lost.keys(), lost.owner(), lost.token()));
        sink.accept(store.grantAgain(retry, lost.entries(), nowNanos));
        return true;
    }

    private @Nullable InheritedGrant reclaimableBy(Command.Acquire request, long nowNanos) {
        if (!request.mayReclaim() || !request.keys().isSingle()) {
            return null;
        }
        KeyEntry entry = store.find(request.keys().first());
        return entry != null
                        && entry.grant() instanceof InheritedGrant grant
                        && grant.owner() == request.owner()
                        && grant.keyCount() == 1
                        && !grant.isHolderSeen()
                        && !store.mayBeOutdated(grant)
                        && grant.endNanos() > nowNanos
                ? grant
                : null;
    }
}
