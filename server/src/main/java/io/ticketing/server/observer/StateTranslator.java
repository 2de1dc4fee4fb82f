package io.ticketing.server.observer;

import io.ticketing.observer.MessageEncoder;
import io.ticketing.observer.proto.Holder;
import io.ticketing.observer.proto.Holding;
import io.ticketing.observer.proto.KeyState;
import io.ticketing.observer.proto.Waiter;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.Grantee;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.loop.ConnectionInfo;
import org.jspecify.annotations.Nullable;

/**
 * Converts key snapshots to messages of the observer protocol. Instants become ages and remaining durations, relative
 * to {@code nowNanos}.
 */
final class StateTranslator {
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private final ConnectionNames names;

    StateTranslator(ConnectionNames names) {
        this.names = names;
    }

    /** Converts one key, including at most {@code queueLimit} of its waiters. */
    KeyState translate(KeySnapshot row, int queueLimit, long nowNanos) {
        KeyView view = row.view();
        KeyState.Builder state = KeyState.newBuilder()
                .setKey(MessageEncoder.bytes(view.key()))
                .setHolding(holding(view, nowNanos))
                .setWaiters(view.waiters())
                .setSinceChangeMillis(age(view.changedNanos(), nowNanos))
                .setLastRow(MessageEncoder.row(view.lastRow()));
        if (view.waiters() > 0) {
            state.setLongestWaitMillis(age(view.oldestWaiterSinceNanos(), nowNanos));
        }
        addHolder(row, state, nowNanos);
        if (queueLimit > 0) {
            addQueue(row, state, queueLimit, nowNanos);
        }
        return state.build();
    }

    static Holding holding(KeyView view, long nowNanos) {
        if (view.holder() == null) {
            return Holding.HOLDING_FREE;
        }
        return view.isExpired(nowNanos) ? Holding.HOLDING_EXPIRED : Holding.HOLDING_HELD;
    }

    private void addHolder(KeySnapshot row, KeyState.Builder state, long nowNanos) {
        KeyView.HolderView holder = row.view().holder();
        if (holder == null) {
            return;
        }
        long connection = holder.requester().connection();
        Holder.Builder shown = Holder.newBuilder()
                .setFencingToken(holder.fencingToken())
                .setOwner(holder.owner())
                .setConnection(names.isOpen(connection) ? connection : 0)
                .setLeaseMillis(holder.leaseNanos() / NANOS_PER_MILLI)
                .setLeaseRemainingMillis(remainingMillis(holder.leaseEndNanos(), nowNanos))
                .setHeldMillis(age(holder.grantedNanos(), nowNanos));
        ConnectionInfo info = row.holderConnection();
        Grantee inherited = holder.inheritedGrantee();
        if (info != null) {
            shown.setAddress(info.remote().toString())
                    .setTokenName(info.credential().name())
                    .setWire(info.wire().label());
        } else if (inherited != null) {
            // Released observers take an address without a connection for a holder that is gone, so this has its own
            // fields.
            shown.setInheritedAddress(inherited.address())
                    .setInheritedTokenName(inherited.tokenName())
                    .setWire(inherited.wire().label());
        }
        state.setHolder(shown);
        addSet(holder.keys(), state);
    }

    private static void addSet(KeySet keys, KeyState.Builder state) {
        if (!keys.isSingle()) {
            keys.keys().forEach(key -> state.addSetKeys(MessageEncoder.bytes(key)));
        }
    }

    private static void addQueue(KeySnapshot row, KeyState.Builder state, int limit, long nowNanos) {
        row.queue().stream().limit(limit).forEach(queued -> state.addQueue(waiter(queued, nowNanos)));
        state.setQueueLeftOut(Math.max(0, row.view().waiters() - state.getQueueCount()));
    }

    private static Waiter waiter(KeySnapshot.QueuedRow queued, long nowNanos) {
        KeyView.WaiterView view = queued.waiter();
        Waiter.Builder waiter = Waiter.newBuilder()
                .setOwner(view.owner())
                .setConnection(view.requester().connection())
                .setWaitedMillis(age(view.queuedNanos(), nowNanos))
                .setWaitRemainingMillis(remainingMillis(view.waitEndNanos(), nowNanos))
                .setLeaseMillis(view.leaseNanos() / NANOS_PER_MILLI);
        if (!view.keys().isSingle()) {
            view.keys().keys().forEach(key -> waiter.addSetKeys(MessageEncoder.bytes(key)));
        }
        return named(waiter, queued.connection()).build();
    }

    private static Waiter.Builder named(Waiter.Builder waiter, @Nullable ConnectionInfo info) {
        return info == null
                ? waiter
                : waiter.setAddress(info.remote().toString())
                        .setTokenName(info.credential().name())
                        .setWire(info.wire().label());
    }

    private static long age(long sinceNanos, long nowNanos) {
        return Math.max(0, nowNanos - sinceNanos) / NANOS_PER_MILLI;
    }

    /** Returns the remaining milliseconds, rounded up so that a lease that has not ended never shows 0. */
    private static long remainingMillis(long untilNanos, long nowNanos) {
        return (Math.max(0, untilNanos - nowNanos) + NANOS_PER_MILLI - 1) / NANOS_PER_MILLI;
    }
}
