package io.ticketing.server.relay.table;

import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.DeadlineItem;
import io.ticketing.server.lock.KeyView;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.relay.RelayedRequest;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** An acquire that the server has not answered yet. Its deadline is when it counts as a waiter for lack of a reply. */
final class SeenAcquire extends DeadlineItem implements SeenRequest {
    /** The longest wait of wire 0.3. It stands in for a wait of 0 that the server treats as unlimited. */
    private static final long MAX_WAIT_SECONDS = 65_535;

    final RelayedRequest.Acquire request;
    final SeenConnection connection;
    final List<SeenKey> keys;

    /** Whether observers have been told of the request. */
    boolean isAnnounced;
    /** Whether the request is at the leader, and so competes for its keys. */
    boolean isContending;

    boolean isQueued;
    long deadlineNanos;

    SeenAcquire(RelayedRequest.Acquire request, SeenConnection connection, List<SeenKey> keys) {
        this.request = request;
        this.connection = connection;
        this.keys = keys;
    }

    /** Identifies the request. On wire 0.4 the lower half of the made-up owner is the request's id. */
    Requester requester() {
        return new Requester(connection.info.number(), isOfWire03() ? request.owner() : request.owner() & 0xFFFF_FFFFL);
    }

    /** Returns whether the server may queue the request. Some servers queue a wait of 0 on wire 0.3. */
    boolean mayWait() {
        return request.waitSeconds() > 0 || isOfWire03();
    }

    private boolean isOfWire03() {
        return connection.info.wire() == WireVersion.V0_3;
    }

    long waitNanos() {
        return TimeUnit.SECONDS.toNanos(request.waitSeconds());
    }

    long leaseNanos() {
        return TimeUnit.SECONDS.toNanos(request.leaseSeconds());
    }

    long waitedNanos(long nowNanos) {
        return isQueued ? nowNanos - request.atNanos() : 0;
    }

    KeyView.WaiterView view() {
        long waitNanos = request.waitSeconds() > 0 ? waitNanos() : TimeUnit.SECONDS.toNanos(MAX_WAIT_SECONDS);
        return new KeyView.WaiterView(
                requester(),
                request.keys(),
                request.owner(),
                request.atNanos(),
                request.atNanos() + waitNanos,
                leaseNanos());
    }

    @Override
    protected long endNanos() {
        return deadlineNanos;
    }

    @Override
    protected long order() {
        return request.id();
    }
}
