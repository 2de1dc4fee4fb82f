package io.ticketing.server.frontend;

import io.netty.buffer.ByteBuf;
import io.ticketing.server.lock.Effect;
import java.util.ArrayList;
import java.util.List;

/**
 * A buffer with the replies of one flush, and the positions of the grants in it. After a failed write, the buffer's
 * reader index shows which grants were not sent, because the transport advances it as the socket accepts bytes.
 */
final class ReplyBatch {
    private final ByteBuf bytes;
    private final List<BufferedGrant> grants = new ArrayList<>();
    private long sendByNanos = Long.MAX_VALUE;

    /** A grant and the buffer offset at which its reply ends. */
    private record BufferedGrant(Effect.Granted effect, int end) {}

    /**
     * Takes ownership of the buffer. It must be a direct buffer: the transport copies any other kind, so its reader
     * index would not advance.
     */
    ReplyBatch(ByteBuf bytes) {
        this.bytes = bytes;
    }

    ByteBuf bytes() {
        return bytes;
    }

    void addGrant(Effect.Granted effect) {
        grants.add(new BufferedGrant(effect, bytes.writerIndex()));
    }

    /** Records a time after which one of the grants must not be sent. */
    void sendBy(long nanos) {
        sendByNanos = Math.min(sendByNanos, nanos);
    }

    boolean isLateAt(long nowNanos) {
        return nowNanos > sendByNanos;
    }

    boolean hasGrants() {
        return !grants.isEmpty();
    }

    List<Effect.Granted> grants() {
        return grants.stream().map(BufferedGrant::effect).toList();
    }

    /**
     * Returns the grants whose replies the socket has not completely accepted. This is valid before a write, or after a
     * failed write without TLS.
     */
    List<Effect.Granted> undelivered() {
        int sent = bytes.readerIndex();
        return grants.stream()
                .filter(grant -> grant.end() > sent)
                .map(BufferedGrant::effect)
                .toList();
    }
}
