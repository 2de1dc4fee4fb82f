package io.ticketing.server.wire03;

import io.ticketing.protocol.KeySet;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.Listener.WaitZero;
import io.ticketing.server.frontend.ClientConnection;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.wire.v03.ReplyEncoder;
import io.ticketing.wire.v03.reply.ErrorReply;
import io.ticketing.wire.v03.request.Acquire;
import io.ticketing.wire.v03.request.Malformed;
import io.ticketing.wire.v03.request.Release;
import io.ticketing.wire.v03.request.Request;
import java.util.concurrent.TimeUnit;

/**
 * Turns one connection's wire 0.3 requests into commands for the lock table. Clients match replies to requests only by
 * the owner id or the fencing token.
 */
final class Requests03 implements ServerWire.Requests {
    /**
     * The wait that represents "forever". It is about 68 years, which is longer than any server runs and does not
     * overflow in nanoseconds.
     */
    private static final int FOREVER_SECONDS = Integer.MAX_VALUE;

    private final ClientConnection connection;
    private final Listener.Options options;

    Requests03(ClientConnection connection, Listener.Options options) {
        this.connection = connection;
        this.options = options;
    }

    @Override
    public void accept(Object request) {
        switch ((Request) request) {
            case Acquire acquire ->
                connection.acquire(
                        acquire.owner(),
                        KeySet.of(acquire.key()),
                        acquire.owner(),
                        TimeUnit.SECONDS.toNanos(waitSeconds(acquire)),
                        acquire.leaseSeconds(),
                        options.retry() == Listener.Retry.RECLAIM);
            case Release release ->
                connection.release(release.fencingToken(), KeySet.of(release.key()), release.fencingToken());
            case Malformed malformed -> refuse(malformed.reason());
        }
    }

    private int waitSeconds(Acquire acquire) {
        boolean forever = acquire.waitSeconds() == 0 && options.waitZero() == WaitZero.FOREVER;
        return forever ? FOREVER_SECONDS : acquire.waitSeconds();
    }

    private void refuse(Malformed.Reason reason) {
        ErrorReply error = new ErrorReply(reason.text());
        if (reason.losesFraming()) {
            connection.end(reason.text(), out -> ReplyEncoder.encode(error, out));
        } else {
            connection.decline(reason.text(), out -> ReplyEncoder.encode(error, out));
        }
    }
}
