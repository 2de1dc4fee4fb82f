package io.ticketing.server.raft.rpc;

import io.ticketing.net.BlockingDialer;
import io.ticketing.protocol.HostPort;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;

/**
 * A connection to a peer, on which a request waits for its reply. It is a channel's socket, because Ratis stops an appender by
 * interrupting it, and a plain socket ignores that. Used by one thread at a time; closed by any.
 */
final class PeerSocket implements Closeable {
    /** The connection below TLS. Closing a TLS socket would wait for a write that has stalled. */
    private final Socket plain;

    private final StallGuard stalls;
    private final InputStream in;
    private final OutputStream out;

    private PeerSocket(Socket plain, Socket secured, int timeoutMillis) throws IOException {
        this.plain = plain;
        this.stalls = StallGuard.of(plain, timeoutMillis);
        this.in = new BufferedInputStream(stalls.guard(secured.getInputStream()));
        this.out = stalls.guard(secured.getOutputStream());
    }

    /**
     * Looks the host up, which only the system's resolver limits, and connects to the first of its addresses that accepts.
     *
     * @throws InterruptedIOException if the thread is interrupted, or the peer does not respond in time
     */
    static PeerSocket open(HostPort peer, PeerSecurity security, int timeoutMillis) throws IOException {
        List<InetAddress> addresses =
                Detached.call("ticketing-raft-lookup", () -> List.of(InetAddress.getAllByName(peer.host())));
        Socket plain =
                BlockingDialer.connect(addresses, peer.port(), Duration.ofMillis(timeoutMillis), PeerSocket::connect);
        try {
            plain.setTcpNoDelay(true);
            plain.setSoTimeout(timeoutMillis);
            Socket secured = security.opened(plain, peer);
            // A channel's own time-out costs four system calls for each read; the guard's costs none.
            plain.setSoTimeout(0);
            return new PeerSocket(plain, secured, timeoutMillis);
        } catch (IOException failure) {
            plain.close();
            throw translated(failure);
        } catch (RuntimeException failure) {
            plain.close();
            throw failure;
        }
    }

    private static Socket connect(InetSocketAddress address, int timeoutMillis) throws IOException {
        Socket plain = SocketChannel.open().socket();
        try {
            plain.connect(address, timeoutMillis);
            return plain;
        } catch (IOException failure) {
            plain.close();
            throw translated(failure);
        }
    }

    /**
     * @param timeoutMillis the longest time without progress, in sending the request or in receiving the reply
     * @throws InterruptedIOException if the thread is interrupted, or the peer does not respond in time
     */
    RaftNettyServerReplyProto ask(RaftNettyServerRequestProto request, int timeoutMillis) throws IOException {
        stalls.limitTo(timeoutMillis);
        try {
            Envelopes.write(request, out);
            return RaftNettyServerReplyProto.parseFrom(Envelopes.read(in));
        } catch (IOException failure) {
            throw translated(failure);
        }
    }

    /** A channel reports a write to a connection that the peer has reset as a bare IOException, but callers look for SocketException. */
    private static IOException translated(IOException failure) {
        if (Thread.currentThread().isInterrupted()) {
            return new InterruptedIOException("The wait for a peer was interrupted.");
        }
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return cause.getClass() == IOException.class ? new SocketException(failure.getMessage(), failure) : failure;
    }

    @Override
    public void close() throws IOException {
        plain.close();
    }
}
