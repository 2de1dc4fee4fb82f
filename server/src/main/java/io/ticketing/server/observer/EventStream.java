package io.ticketing.server.observer;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.EventBatch;
import io.ticketing.observer.proto.EventFilter;
import io.ticketing.observer.proto.ObserverReply;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Supplier;

/**
 * Sends events to one subscriber. It pauses while the subscriber is not reading, and then tells the subscriber how many
 * events were overwritten in the server's ring buffer in the meantime.
 */
final class EventStream {
    private static final int HEAD_BYTES = 64;

    private final Channel channel;
    private final EventRing ring;
    private final Supplier<Clock> clock;
    private EventSelection selection = EventSelection.of(EventFilter.getDefaultInstance());
    private long generation;
    private long next;
    private boolean subscribed;
    private boolean startIsDue;
    private boolean startsAtOldest;

    EventStream(Channel channel, EventRing ring, Supplier<Clock> clock) {
        this.channel = channel;
        this.ring = ring;
        this.clock = clock;
    }

    void subscribe(long newGeneration, EventFilter wanted) {
        generation = newGeneration;
        selection = EventSelection.of(wanted);
        subscribed = true;
        startIsDue = true;
        startsAtOldest = wanted.getFromSequence() == 1;
        next = firstOf(startsAtOldest ? 0 : wanted.getFromSequence());
    }

    /**
     * Returns the first sequence number to send. Zero or a number in the future, perhaps from before a restart, means
     * "from now on".
     */
    private long firstOf(long wanted) {
        long newest = ring.published();
        return wanted == 0 || Long.compareUnsigned(wanted, newest) > 0 ? newest + 1 : wanted;
    }

    void unsubscribe() {
        subscribed = false;
    }

    boolean isSubscribed() {
        return subscribed;
    }

    /**
     * Returns whether sending can be postponed. That is the case if the subscriber asked for the buffered older events,
     * none has been sent yet, and the events since its subscription are in no danger of being overwritten.
     */
    boolean canWait() {
        return startsAtOldest && next > 1 && ring.published() - next < ring.capacity() / 4;
    }

    /** Returns whether the subscriber wants events and can still receive all of them. */
    boolean keepsUp(EventRound round) {
        return subscribed && !round.overruns(next);
    }

    /** Sends new events while the channel is writable, and returns whether anything was sent. */
    boolean send(EventRound round) {
        if (startsAtOldest) {
            startsAtOldest = false;
            next = Math.min(next, round.oldest());
        }
        boolean sent = false;
        for (int left = round.batchesFrom(next); left > 0 && isDue(round) && channel.isWritable(); left--) {
            sent |= sendBatch(round.sliceFrom(next, selection));
        }
        return sent;
    }

    /**
     * Returns whether a batch is due. The first batch is sent even if it is empty, because it tells the subscriber
     * where its events start.
     */
    private boolean isDue(EventRound round) {
        return subscribed && (startIsDue || next <= round.newest());
    }

    private boolean sendBatch(EventRound.Slice slice) {
        long missed = slice.first() - next;
        next = slice.next();
        if (slice.encoded().length == 0 && missed == 0 && !startIsDue) {
            return false;
        }
        startIsDue = false;
        EventBatch own = EventBatch.newBuilder()
                .setGeneration(generation)
                .setClock(clock.get())
                .setMissed(missed)
                .setNextSequence(next)
                .build();
        var _ = channel.writeAndFlush(replyOf(own, slice.encoded()));
        return true;
    }

    /**
     * Builds an {@link ObserverReply} from this subscriber's own fields and the encoded events that all subscribers
     * share, without copying the events. This works because protobuf merges two concatenated messages into one.
     */
    private static ByteBuf replyOf(EventBatch own, byte[] shared) {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(head, HEAD_BYTES);
        try {
            out.writeTag(ObserverReply.EVENTS_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            out.writeUInt32NoTag(own.getSerializedSize() + shared.length);
            own.writeTo(out);
            out.flush();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return Unpooled.wrappedBuffer(head.toByteArray(), shared);
    }
}
