package io.ticketing.server.observer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ReadHistory;
import io.ticketing.observer.proto.Refused;
import io.ticketing.server.history.HistoryLimits;
import io.ticketing.server.loop.LockSource;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Records the server's history, whether or not observers are connected, and sends the history to observers on request.
 * Use it only on the observer port's thread.
 */
final class HistoryService {
    private final LockSource lockLoop;
    private final StateReader reader;
    private final HistoryWriter writer;
    private final HistorySampler sampler;
    private boolean isWaitingForLockLoop;
    private boolean stopped;

    HistoryService(
            LockSource lockLoop, StateReader reader, EventRing ring, HistoryWriter writer, HistoryLimits limits) {
        this.lockLoop = lockLoop;
        this.reader = reader;
        this.writer = writer;
        this.sampler = new HistorySampler(lockLoop, ring, writer, limits);
    }

    void start() {
        lockLoop.execute(() -> lockLoop.watch(sampler.feed()));
        readAllKeys();
        sampleIfDue();
    }

    /**
     * Plays simulated activity to its end, and takes a sample before and after each of its periods. Call it instead of
     * {@link #start}, on the lock table's thread and before any other thread uses this object.
     *
     * @param advance plays the next period, and returns whether more follow
     */
    void recordSimulation(BooleanSupplier advance, Function<StateFeed, StateReader.Reading> read) {
        lockLoop.watch(sampler.feed());
        sampler.feed().activate(KeyScope.ALL);
        sampleNow(read);
        boolean hasMore;
        do {
            hasMore = advance.getAsBoolean();
            sampleNow(read);
        } while (hasMore);
    }

    private void sampleNow(Function<StateFeed, StateReader.Reading> read) {
        StateReader.Reading reading;
        do {
            reading = read.apply(sampler.feed());
            sampler.accept(
                    reading.batch(),
                    reading.figures().setHistoryMillis(ageMillis()).build(),
                    reading.newestEvent());
        } while (!reading.batch().complete());
    }

    /** Takes a sample for the history if one is due. It is called periodically. */
    void sampleIfDue() {
        if (!sampler.isDue(lockLoop.nowNanos()) || isWaitingForLockLoop || stopped) {
            return;
        }
        reader.read(sampler.feed(), () -> isWaitingForLockLoop = false, reading -> {
            sampler.accept(reading.batch(), reading.figures().build(), reading.newestEvent());
            sampleIfDue();
        });
        isWaitingForLockLoop = true;
    }

    /**
     * Rereads all keys and starts a new history segment, because some changes may have been lost when the heap ran out.
     */
    void recover() {
        writer.sampleWasLost();
        readAllKeys();
    }

    private void readAllKeys() {
        lockLoop.execute(() -> sampler.feed().activate(KeyScope.ALL));
    }

    /** Sends the history, or refuses at once if the request would only wait in a queue that nothing empties. */
    void send(Channel channel, ReadHistory wanted) {
        if (sampler.isStalled()) {
            Refused.Builder refused = Refused.newBuilder()
                    .setText("The server cannot send its history, because it has not been able to write it for several"
                            + " seconds. Check the disk of its --history directory. Locks are not affected.");
            var _ = channel.writeAndFlush(
                            ObserverReply.newBuilder().setRefused(refused).build())
                    .addListener(ChannelFutureListener.CLOSE);
        } else {
            writer.send(wanted, channel, lockLoop.nowNanos());
        }
    }

    /** Returns how far the history goes back, or 0 while it is empty. */
    long ageMillis() {
        return writer.ageMillis(lockLoop.nowNanos());
    }

    /** Writes the pending changes to the history, and stops polling the lock table. */
    void stop() {
        stopped = true;
        sampler.finish(reader.clock());
    }
}
