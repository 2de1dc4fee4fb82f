package io.ticketing.server.frontend;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.LockService;
import io.ticketing.server.loop.NotServed;
import io.ticketing.server.loop.ReplySink;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a connection's replies, those of a batch of commands into one buffer, and gives back the grants that could not
 * be delivered. A reply counts as delivered when the socket has taken its last byte. Used on the loop only.
 */
final class ReplyWriter implements ReplySink {
    private static final int FIRST_BYTES = 512;

    private final LockService loop;
    private final Channel channel;
    private final ServerWire wire;
    /** None in plain text. */
    private final @Nullable TlsRecords records;

    private @Nullable ConnectionInfo connection;
    private @Nullable ReplyBatch batch;
    private int waiting;
    private boolean hasReplied;
    private boolean mayHaveServed;

    ReplyWriter(LockService loop, Channel channel, ServerWire wire) {
        this.loop = loop;
        this.channel = channel;
        this.wire = wire;
        this.records = channel.pipeline().get(TlsRecords.class);
    }

    void belongTo(ConnectionInfo newConnection) {
        connection = newConnection;
    }

    /** An acquire goes to the table; its reply will count it down. */
    void expectReply() {
        waiting++;
    }

    /** Acquires whose reply is still open. */
    int waiting() {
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
    public void notServed(Requester requester, boolean isAcquire, NotServed why) {
        if (isAcquire) {
            waiting--;
        }
        // On wire 0.3 a refusal names no request, and a client that has had no reply takes it for all that it has sent.
        boolean wouldMislead = wire.version() == WireVersion.V0_3 && mayHaveServed && !hasReplied;
        if (!wire.encode(requester, wouldMislead ? new NotServed.Indeterminate() : why, batch().bytes())) {
            loop.execute(() -> {
                var _ = channel.close();
            });
        }
    }

    @Override
    public void mayHaveServed() {
        mayHaveServed = true;
    }

    @Override
    public void leaderIs(int slot) {
        wire.encodeLeader(slot, batch().bytes());
    }

    /** Writes what answers no command: an error. */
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
        batch = null;
        if (sent.hasGrants()) {
            sendWatched(sent);
        } else {
            var _ = channel.writeAndFlush(sent.bytes(), channel.voidPromise());
        }
    }

    /** Holds the buffer until the write has ended, to see how far it came. */
    private void sendWatched(ReplyBatch sent) {
        ByteBuf bytes = sent.bytes().retain();
        long recordsBefore = records == null ? 0 : records.begun();
        channel.writeAndFlush(bytes).addListener((ChannelFuture written) -> {
            if (!written.isSuccess()) {
                giveUp(undelivered(sent, recordsBefore));
            }
            bytes.release();
        });
    }

    /**
     * TLS has read the buffer to its end before the socket takes a byte, so there it counts which records left. A batch longer than
     * one may have arrived in part, and a grant that may have is none to give back: there would be two holders.
     */
    private List<Effect.Granted> undelivered(ReplyBatch sent, long recordsBefore) {
        if (records == null) {
            return sent.undelivered();
        }
        return records.tookNoneAfter(recordsBefore) ? sent.grants() : List.of();
    }

    /** The connection has closed: what was not sent will not be. */
    void closed() {
        ReplyBatch unsent = batch;
        batch = null;
        if (unsent == null) {
            giveUp(List.of());
        } else {
            giveUp(unsent.undelivered());
            unsent.bytes().release();
        }
    }

    /** First the connection's waiters go, or the returned grants would be handed to them. */
    private void giveUp(List<Effect.Granted> undelivered) {
        if (connection != null) {
            loop.disconnect(connection);
        }
        for (Effect.Granted granted : undelivered) {
            loop.apply(Command.ReturnGrant.of(granted));
        }
        loop.flush();
    }
}
