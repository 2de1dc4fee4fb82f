package io.ticketing.server.observer;

import com.google.protobuf.ByteString;
import io.netty.channel.Channel;
import io.ticketing.observer.proto.HistoryPart;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.server.history.HistoryStore;
import java.util.NavigableMap;
import java.util.concurrent.Executor;

/**
 * Sends history segments to one observer in chunks. Each chunk is sent only after the previous chunk has been written,
 * so a slow reader ties up the memory of only one chunk. Use it only on the history's thread.
 */
final class HistoryStream {
    private static final int PART_BYTES = 64 * 1024;

    private final HistoryStore history;
    private final NavigableMap<Long, Long> unsent;
    private final Channel channel;
    private final Executor thread;
    private int sentBytes;

    /**
     * Creates a stream.
     *
     * @param unsent the size in bytes of each segment to send, by the segment's start instant
     */
    HistoryStream(HistoryStore history, NavigableMap<Long, Long> unsent, Channel channel, Executor thread) {
        this.history = history;
        this.unsent = unsent;
        this.channel = channel;
        this.thread = thread;
    }

    void sendNext() {
        HistoryPart part = nextPart();
        var _ = channel.writeAndFlush(
                        ObserverReply.newBuilder().setHistory(part).build())
                .addListener(sent -> {
                    if (sent.isSuccess() && !part.getLast()) {
                        thread.execute(this::sendNext);
                    }
                });
    }

    private HistoryPart nextPart() {
        while (!unsent.isEmpty()) {
            long leftBytes = unsent.firstEntry().getValue() - sentBytes;
            // A segment that has been deleted meanwhile gives no more bytes.
            ByteString data = history.read(unsent.firstKey(), sentBytes, (int) Math.min(PART_BYTES, leftBytes));
            if (!data.isEmpty()) {
                sentBytes += data.size();
                return HistoryPart.newBuilder()
                        .setStartNanos(unsent.firstKey())
                        .setData(data)
                        .build();
            }
            unsent.pollFirstEntry();
            sentBytes = 0;
        }
        return HistoryPart.newBuilder().setLast(true).build();
    }
}
