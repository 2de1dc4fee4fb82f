package io.ticketing.server.frontend;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.AbstractLockLoop;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.NotServed;
import io.ticketing.server.loop.ReplySink;
import io.ticketing.server.net.LingeringClose;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a connection's replies, using one buffer per batch of commands. If a grant cannot be delivered, it is given
 * back to the lock table, which frees its keys. A reply counts as delivered when the socket has accepted its last byte.
 * Use it only on the lock table's thread.
 */
final class ReplyWriter implements ReplySink {
    private static final int FIRST_BYTES = 512;

    private final AbstractLockLoop loop;
    private final Channel channel;
    private final ServerWire wire;
    /** Null if the connection does not use TLS. */
    private final @Nullable TlsRecords records;

    private @Nullable ConnectionInfo connection;
    private @Nullable ReplyBatch batch;
    private int waiting;
    private boolean hasReplied;
    private boolean mayHaveServed;
    private boolean isClosing;

    ReplyWriter(AbstractLockLoop loop, Channel channel, ServerWire wire) {
        this.loop = loop;
        this.channel = channel;
        this.wire = wire;
        this.records = channel.pipeline().get(TlsRecords.class);
    }

    void belongTo(ConnectionInfo newConnection) {
        connection = newConnection;
    }

    /** Counts an acquire as unanswered until its reply is written. */
    void expectReply() {
        waiting++;
    }

    @Override
    public int waiting() {
        return waiting;
    }

    @Override
    public void reply(Effect.Reply effect) {
        hasReplied = true;
        ReplyBatch current = batch();
        wire.encode(effect, current.bytes());
        switch (effect) {
            case Effect.Granted granted -> {
                waiting--;
                current.addGrant(granted);
            }
            case Effect.TimedOut _, Effect.Busy _ -> waiting--;
            case Effect.Released _, Effect.NotCurrent _, Effect.OtherKeySet _ -> {}
        }
    }

    @Override
    public void grant(Effect.Granted grant, long sendByNanos) {
        reply(grant);
        batch().sendBy(sendByNanos);
    }

    @Override
    public void notServed(Requester requester, boolean isAcquire, NotServed why) {
        if (isAcquire) {
            waiting--;
        }
        // On wire protocol 0.3, a "not served" reply does not identify its request. A client that has had no reply yet
        // would apply it to all its requests, including one that may have been granted. So the outcome is treated as
        // unknown instead.
        boolean wouldMislead = wire.version() == WireVersion.V0_3 && mayHaveServed && !hasReplied;
        if (!wire.encode(requester, wouldMislead ? new NotServed.Indeterminate() : why, batch().bytes())) {
            mayHaveServed = true;
            loop.execute(() -> {
                flush();
                closeAfter(Unpooled.EMPTY_BUFFER);
            });
        }
    }

    @Override
    public void mayHaveServed() {
        mayHaveServed = true;
    }

    @Override
    public void leaderChanged(int slot) {
        wire.encodeLeader(slot, batch().bytes());
    }

    /** Writes an error reply that does not come from the lock table, such as the reply to a malformed request. */
    void write(Consumer<ByteBuf> reply) {
        reply.accept(batch().bytes());
    }

    private ReplyBatch batch() {
        if (batch == null) {
            batch = new ReplyBatch(channel.alloc().directBuffer(FIRST_BYTES));
        }
        return batch;
    }

    @Override
    public void flush() {
        ReplyBatch sent = batch;
        if (sent == null) {
            return;
        }
        if (sent.hasGrants() && sent.isLateAt(loop.nowNanos())) {
            // The process was paused after the grant was encoded. Closing tells the client that the outcome is unknown.
            closeAfter(Unpooled.EMPTY_BUFFER);
            return;
        }
        batch = null;
        if (sent.hasGrants()) {
            sendWatched(sent);
        } else {
            var _ = channel.writeAndFlush(sent.bytes(), channel.voidPromise());
        }
    }

    /**
     * Sends the batch and retains its buffer until the write completes, to see how much was sent if the write fails.
     */
    private void sendWatched(ReplyBatch sent) {
        ByteBuf bytes = sent.bytes().retain();
        long recordsBefore = records == null ? 0 : records.begun();
        channel.writeAndFlush(bytes).addListener((ChannelFuture written) -> {
            if (!written.isSuccess()) {
                returnGrants(undelivered(sent, recordsBefore));
            }
            bytes.release();
        });
    }

    /**
     * Returns the grants in this batch that certainly did not reach the client. TLS consumes the whole buffer before
     * the socket accepts a byte, so with TLS this counts TLS records instead of bytes. If any record of the batch was
     * sent, the result is empty, because revoking a grant that may have arrived could create two holders.
     */
    private List<Effect.Granted> undelivered(ReplyBatch sent, long recordsBefore) {
        if (records == null) {
            return sent.undelivered();
        }
        return records.sentNoneAfter(recordsBefore) ? sent.grants() : List.of();
    }

    /** Closes the connection so that the client can still read what was flushed, and then {@code lastReply}. */
    void closeAfter(ByteBuf lastReply) {
        if (isClosing) {
            lastReply.release();
        } else {
            isClosing = true;
            LingeringClose.after(channel, lastReply);
        }
        closed();
    }

    /** Handles the closing of the connection, and gives any unsent grants back to the lock table. */
    void closed() {
        ReplyBatch unsent = batch;
        batch = null;
        if (unsent == null) {
            returnGrants(List.of());
        } else {
            returnGrants(unsent.undelivered());
            unsent.bytes().release();
        }
    }

    /**
     * Gives undelivered grants back to the lock table. The connection's waiters are dropped first, so that they do not
     * receive the freed keys.
     */
    private void returnGrants(List<Effect.Granted> undelivered) {
        if (connection != null) {
            loop.disconnect(connection);
        }
        for (Effect.Granted granted : undelivered) {
            loop.apply(Command.ReturnGrant.of(granted));
        }
        loop.flush();
    }
}
