package io.ticketing.server.observer;

import io.netty.channel.Channel;
import io.ticketing.observer.proto.ReadHistory;
import io.ticketing.server.history.HistoryLimits;
import io.ticketing.server.loop.AbstractLockLoop;
import java.util.Set;

/**
 * Keeps the server's history, whether or not observers are connected, and sends it to observers on request. Use it only
 * on the observers' loop.
 */
final class HistoryService {
    private final AbstractLockLoop lockLoop;
    private final StateReader reader;
    private final HistoryWriter writer;
    private final HistorySampler sampler;
    private boolean isWaitingForLockLoop;
    private boolean stopped;

    HistoryService(
            AbstractLockLoop lockLoop, StateReader reader, EventRing ring, HistoryWriter writer, HistoryLimits limits) {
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

    /** Does the work of one tick, given the owner series whose connection has changed since the last tick. */
    void tick(Set<Long> changedSeries) {
        sampler.mirror().seriesChanged(changedSeries);
        sampleIfDue();
    }

    private void sampleIfDue() {
        if (!sampler.isDue(lockLoop.nowNanos()) || isWaitingForLockLoop || stopped) {
            return;
        }
        reader.read(sampler.feed(), () -> isWaitingForLockLoop = false, reading -> {
            sampler.accept(reading.batch(), reading.figures().build(), reading.newestEvent());
            sampleIfDue();
        });
        isWaitingForLockLoop = true;
    }

    /** Starts again from all keys, because a sample may have been lost when the heap ran out. */
    void recover() {
        writer.sampleWasLost();
        readAllKeys();
    }

    private void readAllKeys() {
        lockLoop.execute(() -> sampler.feed().activate(KeyScope.ALL));
    }

    void send(Channel channel, ReadHistory wanted) {
        writer.send(wanted, channel, lockLoop.nowNanos());
    }

    /** Returns how far the history goes back, or 0 while it is empty. */
    long ageMillis() {
        return writer.ageMillis(lockLoop.nowNanos());
    }

    /** Writes what is still pending, and stops asking the lock loop. */
    void stop() {
        stopped = true;
        sampler.finish(reader.clock());
    }
}
