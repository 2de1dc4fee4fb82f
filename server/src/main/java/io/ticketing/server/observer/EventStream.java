package io.ticketing.server.observer;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.netty.channel.Channel;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.EventBatch;
import io.ticketing.observer.proto.EventFilter;
import io.ticketing.observer.proto.ObserverReply;
import java.util.function.Supplier;

/** One subscriber's events: reads on from where it was, as long as it is read; what the ring lost meanwhile is counted. */
final class EventStream {

    private final Channel channel;
    private final EventRing ring;
    private final Supplier<Clock> clock;
    private EventSelection selection = EventSelection.of(EventFilter.getDefaultInstance());
    private long generation;
    private long next;
    private boolean subscribed;
    private boolean startIsDue;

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
        next = firstOf(wanted.getFromSequence());
    }

    /** A number that is still to come, perhaps of an earlier life of this server, means from now on. */
    private long firstOf(long wanted) {
        long newest = ring.published();
        if (wanted == 0 || Long.compareUnsigned(wanted, newest) > 0) {
            return newest + 1;
        }
        return wanted == 1 ? ring.oldest() : wanted;
    }

    void unsubscribe() {
        subscribed = false;
    }

    boolean isSubscribed() {
        return subscribed;
    }

    /** Whether it follows events, and may still get all of them. */
    boolean keepsUp(EventRound round) {
        return subscribed && !round.overruns(next);
    }

    /** Sends what is new, as far as the subscriber reads. True if something was sent. */
    boolean send(EventRound round) {
        boolean sent = false;
        for (int left = round.batchesFrom(next); left > 0 && isDue(round) && channel.isWritable(); left--) {
            sent |= sendBatch(round.sliceFrom(next, selection));
        }
        return sent;
    }

    /** The first batch is sent even when it is empty: it tells from where the subscriber misses nothing. */
    private boolean isDue(EventRound round) {
        return subscribed && (startIsDue || next <= round.newest());
    }

    private boolean sendBatch(EventRound.Slice slice) {
        long missed = slice.first() - next;
        next = slice.next();
        if (slice.encoded().isEmpty() && missed == 0 && !startIsDue) {
            return false;
        }
        startIsDue = false;
        EventBatch own = EventBatch.newBuilder()
                .setGeneration(generation)
                .setClock(clock.get())
                .setMissed(missed)
                .setNextSequence(next)
                .build();
        // In protobuf, two encoded messages in a row are one with the fields of both.
        var _ = channel.writeAndFlush(replyOf(own.toByteString().concat(slice.encoded())));
        return true;
    }

    /** Only as an unknown field does a message take bytes that are encoded already. */
    private static ObserverReply replyOf(ByteString batch) {
        UnknownFieldSet.Field events =
                UnknownFieldSet.Field.newBuilder().addLengthDelimited(batch).build();
        return ObserverReply.newBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(ObserverReply.EVENTS_FIELD_NUMBER, events)
                        .build())
                .build();
    }
}
