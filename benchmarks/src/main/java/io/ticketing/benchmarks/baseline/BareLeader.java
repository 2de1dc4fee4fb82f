package io.ticketing.benchmarks.baseline;

import io.netty.channel.EventLoop;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The least that a leader of three nodes must do before it replies: store one entry for a batch of replies on its own
 * disk and, at the same time, on a follower's. It does that on the responder's thread, so no thread wakes another.
 */
final class BareLeader {
    /** The average size of a grant and a release in the real log. */
    private static final int BYTES_PER_REPLY = 28;

    private static final long MAX_LINGER_MILLIS = 2;

    private final BareLog log;
    private final SocketChannel follower;
    private final ByteBuffer entry = ByteBuffer.allocateDirect(BareLog.MAX_ENTRY_BYTES);
    private final ByteBuffer acknowledgement = ByteBuffer.allocateDirect(1);
    private @Nullable Future<?> lingering;
    private int expectedRequests;
    private int replies;

    BareLeader(Path logFile, int followerPort) throws IOException {
        log = new BareLog(logFile);
        follower = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), followerPort))
                .setOption(StandardSocketOptions.TCP_NODELAY, true);
    }

    void onRequest() {
        expectedRequests--;
    }

    void onReply() {
        replies++;
    }

    /** Stores the batch and sends its replies, once the clients of the previous batch have asked again. */
    void commitSoon(EventLoop thread, Runnable sendReplies) {
        if (replies == 0) {
            return;
        }
        if (expectedRequests <= 0) {
            commit(sendReplies);
        } else if (lingering == null) {
            lingering = thread.schedule(() -> commit(sendReplies), MAX_LINGER_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void commit(Runnable sendReplies) {
        if (lingering != null) {
            lingering.cancel(false);
            lingering = null;
        }
        int length = Integer.BYTES + replies * BYTES_PER_REPLY;
        try {
            follower.write(entry.clear().putInt(0, length).limit(length));
            log.append(entry.rewind());
            if (follower.read(acknowledgement.clear()) < 0) {
                throw new EOFException("The follower has exited.");
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        expectedRequests = replies;
        replies = 0;
        sendReplies.run();
    }
}
