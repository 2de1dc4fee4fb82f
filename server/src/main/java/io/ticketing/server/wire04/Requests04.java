package io.ticketing.server.wire04;

import io.ticketing.server.frontend.ClientConnection;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.wire.v04.ReplyEncoder;
import io.ticketing.wire.v04.reply.ErrorReply;
import io.ticketing.wire.v04.request.Acquire;
import io.ticketing.wire.v04.request.Malformed;
import io.ticketing.wire.v04.request.Release;
import io.ticketing.wire.v04.request.Request;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Turns one connection's wire 0.4 requests into commands. Request ids must increase, or the connection is closed. */
final class Requests04 implements ServerWire.Requests {
    private static final int CONNECTION_SHIFT = 32;
    private static final long ID_MASK = 0xFFFF_FFFFL;

    /**
     * The server ends each wait this much earlier than the client asked for. The published client starts its timer
     * before it sends, and if no reply arrives in time it closes the connection, which fails all its other requests.
     * The margin covers a Raft commit and two round trips of 100 ms, the first of them to a follower.
     */
    private static final long WAIT_MARGIN_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final ClientConnection connection;
    private final int ownerOffset;
    private long lastRequestId;

    Requests04(ClientConnection connection, int ownerOffset) {
        this.connection = connection;
        this.ownerOffset = ownerOffset;
    }

    @Override
    public void accept(Object message) {
        Request request = (Request) message;
        if (Long.compareUnsigned(request.requestId(), lastRequestId) <= 0) {
            connection.end(
                    "request id " + Long.toUnsignedString(request.requestId()) + " is not higher than the previous one",
                    _ -> {});
            return;
        }
        lastRequestId = request.requestId();
        carryOut(request);
    }

    private void carryOut(Request request) {
        switch (request) {
            case Acquire acquire ->
                connection.acquire(
                        acquire.requestId(),
                        acquire.keys(),
                        ownerOf(acquire.requestId()),
                        Math.max(0, TimeUnit.SECONDS.toNanos(acquire.waitSeconds()) - WAIT_MARGIN_NANOS),
                        acquire.leaseSeconds(),
                        /* mayReclaim= */ false);
            case Release release -> connection.release(release.requestId(), release.keys(), release.fencingToken());
            case Malformed malformed -> decline(malformed);
        }
    }

    private void decline(Malformed malformed) {
        connection.decline(
                malformed.code().name().toLowerCase(Locale.ROOT),
                out -> ReplyEncoder.encode(new ErrorReply(malformed.requestId(), malformed.code()), out));
    }

    /**
     * Makes up an owner id to show to observers, since wire 0.4 requests have none. The upper 32 bits identify the
     * connection, and the lower 32 bits the request.
     */
    private long ownerOf(long requestId) {
        return ((ownerOffset + connection.number()) << CONNECTION_SHIFT) | (requestId & ID_MASK);
    }
}
