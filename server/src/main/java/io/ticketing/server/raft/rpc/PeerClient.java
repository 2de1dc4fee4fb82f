package io.ticketing.server.raft.rpc;

import io.ticketing.protocol.HostPort;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;
import org.jspecify.annotations.Nullable;

/**
 * A client for one other node. Concurrent requests each use their own connection, and up to two idle connections are
 * kept for reuse. This class is thread-safe.
 */
final class PeerClient implements Closeable {
    private static final int MAX_IDLE_CONNECTIONS = 2;

    private final HostPort address;
    private final PeerSecurity security;
    private final ArrayDeque<PeerSocket> free = new ArrayDeque<>();
    private final Set<PeerSocket> inUse = new HashSet<>();
    private boolean closed;

    PeerClient(HostPort address, PeerSecurity security) {
        this.address = address;
        this.security = security;
    }

    /**
     * Sends a request and waits for the reply. If a pooled connection turns out to be closed, for example because the
     * peer restarted, the request is sent once more on a new connection. All requests between nodes are safe to repeat.
     *
     * @throws IOException if there is no reply in time, the thread is interrupted, or the peer replies with an error
     */
    RaftNettyServerReplyProto send(RaftNettyServerRequestProto request, int timeoutMillis) throws IOException {
        PeerSocket kept = takeFree();
        if (kept != null) {
            try {
                return sendOn(kept, request, timeoutMillis);
            } catch (SocketTimeoutException silent) {
                // The peer may be back at another IP address. Each idle connection would cost one more timeout.
                dropFree();
                throw silent;
            } catch (InterruptedIOException | ErrorReplyException notToRepeat) {
                throw notToRepeat;
            } catch (IOException ended) {
                dropFree();
            }
        }
        return sendOn(takeNew(timeoutMillis), request, timeoutMillis);
    }

    private RaftNettyServerReplyProto sendOn(PeerSocket socket, RaftNettyServerRequestProto request, int timeoutMillis)
            throws IOException {
        boolean isWhole = false;
        try {
            RaftNettyServerReplyProto reply = socket.send(request, timeoutMillis);
            isWhole = true;
            if (reply.hasExceptionReply()) {
                throw new ErrorReplyException(
                        reply.getExceptionReply().getException().toStringUtf8());
            }
            return reply;
        } finally {
            giveBack(socket, isWhole);
        }
    }

    private synchronized @Nullable PeerSocket takeFree() {
        PeerSocket socket = free.pollLast();
        if (socket != null) {
            inUse.add(socket);
        }
        return socket;
    }

    private PeerSocket takeNew(int timeoutMillis) throws IOException {
        PeerSocket socket = PeerSocket.open(address, security, timeoutMillis);
        synchronized (this) {
            if (!closed) {
                inUse.add(socket);
                return socket;
            }
        }
        socket.close();
        throw new IOException("This node is stopping.");
    }

    private void giveBack(PeerSocket socket, boolean isWhole) throws IOException {
        synchronized (this) {
            inUse.remove(socket);
            if (isWhole && !closed && free.size() < MAX_IDLE_CONNECTIONS) {
                free.add(socket);
                return;
            }
        }
        socket.close();
    }

    /** Closes all idle connections. If one of them was broken, the others most likely are too. */
    private void dropFree() throws IOException {
        for (PeerSocket socket = takeFree(); socket != null; socket = takeFree()) {
            giveBack(socket, false);
        }
    }

    @Override
    public void close() throws IOException {
        Set<PeerSocket> all;
        synchronized (this) {
            closed = true;
            all = new HashSet<>(inUse);
            all.addAll(free);
            free.clear();
        }
        for (PeerSocket socket : all) {
            socket.close();
        }
    }

    /** Thrown if the peer received the request and replied with an error. */
    static final class ErrorReplyException extends IOException {
        private static final long serialVersionUID = 1L;

        private ErrorReplyException(String why) {
            super(why);
        }
    }
}
