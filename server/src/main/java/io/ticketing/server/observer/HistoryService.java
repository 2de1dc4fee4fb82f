package io.ticketing.server.observer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ReadHistory;
import io.ticketing.observer.proto.Refused;
import io.ticketing.server.history.HistoryLimits;
import io.ticketing.server.loop.LockSource;
import io.ticketing.server.net.FailureLog;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.LoggerFactory;

/**
 * Records the server's history, whether or not observers are connected, and sends the history to observers on request.
 * Use it only on the observer port's thread.
 */
final class HistoryService {
    /** Without this rest, an error that repeats would make the lock table's thread read all keys without a pause. */
    private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final LockSource lockLoop;
    private final StateReader reader;
    private final HistoryWriter writer;
    private final HistorySampler sampler;
    private boolean isWaitingForLockLoop;
    private boolean stopped;
    private final FailureLog failures;
    private OptionalLong failedNanos = OptionalLong.empty();

    HistoryService(
            LockSource lockLoop, StateReader reader, EventRing ring, HistoryWriter writer, HistoryLimits limits) {
        this.lockLoop = lockLoop;
        this.reader = reader;
        this.writer = writer;
        this.sampler = new HistorySampler(lockLoop, ring, writer, limits);
        this.failures = new FailureLog(
                LoggerFactory.getLogger(HistoryService.class),
                lockLoop::nowNanos,
                "An internal error has left a gap in the history. Locks are not affected.");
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
        if (failedNanos.isPresent()) {
            if (lockLoop.nowNanos() - failedNanos.getAsLong() < REST_NANOS) {
                return;
            }
            failedNanos = OptionalLong.empty();
            recover();
        }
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

    /** Leaves a gap in the history after an internal error, and then starts again from all keys. */
    void failed(Throwable bug) {
        failures.report(bug);
        failedNanos = OptionalLong.of(lockLoop.nowNanos());
        sampler.noteGap();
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
        if (failedNanos.isEmpty()) {
            sampler.finish(reader.clock());
        }
    }
}
