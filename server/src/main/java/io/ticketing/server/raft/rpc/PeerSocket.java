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
 * A blocking request-reply connection to a peer. It uses a channel's socket, because Ratis stops an appender by
 * interrupting it and a plain socket ignores interrupts. One thread at a time uses it, and any thread may close it.
 */
final class PeerSocket implements Closeable {
    /**
     * The TCP socket below TLS. This is the one to close, because closing a TLS socket would wait for a stalled write.
     */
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
     * Resolves the host and connects to the first of its addresses that accepts. Only the system's resolver limits the
     * lookup time.
     *
     * @throws InterruptedIOException if the thread is interrupted or the peer does not respond in time
     */
    static PeerSocket open(HostPort peer, PeerSecurity security, int timeoutMillis) throws IOException {
        List<InetAddress> addresses =
                InterruptibleWait.call("ticketing-raft-lookup", () -> List.of(InetAddress.getAllByName(peer.host())));
        Socket plain =
                BlockingDialer.connect(addresses, peer.port(), Duration.ofMillis(timeoutMillis), PeerSocket::connect);
        try {
            plain.setTcpNoDelay(true);
            plain.setSoTimeout(timeoutMillis);
            Socket secured = security.opened(plain, peer);
            // Turn the socket's timeout off, because it costs four system calls per read on a channel. From here on,
            // StallGuard closes the connection if it makes no progress.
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
     * Sends a request and waits for the reply.
     *
     * @param timeoutMillis the maximum time without progress, while sending or receiving
     * @throws InterruptedIOException if the thread is interrupted or the peer does not respond in time
     */
    RaftNettyServerReplyProto send(RaftNettyServerRequestProto request, int timeoutMillis) throws IOException {
        stalls.limitTo(timeoutMillis);
        try {
            MessageFraming.write(request, out);
            return RaftNettyServerReplyProto.parseFrom(MessageFraming.read(in));
        } catch (IOException failure) {
            throw translated(failure);
        }
    }

    /**
     * Converts a channel's exceptions to those that callers expect. A channel reports a write to a reset connection as
     * a plain IOException, but callers look for SocketException.
     */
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
