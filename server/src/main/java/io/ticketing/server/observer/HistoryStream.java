package io.ticketing.server.observer;

import com.google.protobuf.ByteString;
import io.netty.channel.Channel;
import io.ticketing.observer.proto.HistoryPart;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.server.history.HistoryStore;
import io.ticketing.server.history.SegmentReader;
import java.util.NavigableMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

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
    private final int newestFormat;
    private @Nullable SegmentReader segment;

    /**
     * Creates a stream.
     *
     * @param unsent the size in bytes of each segment to send, by the segment's start instant
     */
    HistoryStream(
            HistoryStore history, NavigableMap<Long, Long> unsent, int newestFormat, Channel channel, Executor thread) {
        this.history = history;
        this.unsent = unsent;
        this.newestFormat = newestFormat;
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
            if (segment == null) {
                segment = new SegmentReader(
                        history, unsent.firstKey(), unsent.firstEntry().getValue(), newestFormat);
            }
            ByteString data = segment.next(PART_BYTES);
            if (!data.isEmpty()) {
                return HistoryPart.newBuilder()
                        .setStartNanos(unsent.firstKey())
                        .setData(data)
                        .build();
            }
            unsent.pollFirstEntry();
            segment = null;
        }
        return HistoryPart.newBuilder().setLast(true).build();
    }
}
