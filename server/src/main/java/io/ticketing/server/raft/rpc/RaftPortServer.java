package io.ticketing.server.raft.rpc;

import io.ticketing.tls.Causes;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;

/** Listens on the raft port. Each connection has its own thread, and its requests are answered in order. */
final class RaftPortServer implements Closeable {
    /**
     * The limit on open connections. A cluster of five needs about ten. Any others come from unknown peers or are left
     * over from paused nodes.
     */
    private static final int MAX_CONNECTIONS = 128;

    private final ServerSocket port = new ServerSocket();
    private final InetSocketAddress address;
    private final PeerSecurity security;
    private final RpcHandler answers;
    private final RefusalListener refusals;
    private final int idleTimeoutMillis;
    private final ThreadFactory threads;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();

    /**
     * Creates a listener that is not bound yet.
     *
     * @param idleTimeoutMillis the idle time after which a connection is closed
     */
    RaftPortServer(
            InetSocketAddress address,
            PeerSecurity security,
            RpcHandler answers,
            RefusalListener refusals,
            int idleTimeoutMillis,
            ThreadFactory threads)
            throws IOException {
        this.threads = threads;
        this.address = address;
        this.security = security;
        this.answers = answers;
        this.refusals = refusals;
        this.idleTimeoutMillis = idleTimeoutMillis;
    }

    /**
     * Binds the port and starts accepting connections.
     *
     * @throws java.net.BindException if the address is in use
     */
    void open() throws IOException {
        port.setReuseAddress(true);
        port.bind(address);
        thread("ticketing-raft-listener", this::accept);
    }

    private void thread(String name, Runnable work) {
        Thread thread = threads.newThread(work);
        thread.setName(name);
        thread.start();
    }

    private void accept() {
        while (!port.isClosed()) {
            try {
                admit(port.accept());
            } catch (IOException noMore) {
                pauseUnlessClosed();
            }
        }
    }

    /**
     * Pauses after a failed accept. Without file descriptors or threads, accepting fails immediately and the loop would
     * spin.
     */
    private void pauseUnlessClosed() {
        try {
            if (!port.isClosed()) {
                Thread.sleep(100);
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    private void admit(Socket plain) throws IOException {
        if (open.size() >= MAX_CONNECTIONS) {
            plain.close();
            return;
        }
        open.add(plain);
        try {
            thread("ticketing-raft-peer-" + plain.getPort(), () -> serve(plain));
        } catch (OutOfMemoryError noThread) {
            open.remove(plain);
            plain.close();
            throw new IOException("The system cannot start another thread right now.", noThread);
        }
        if (port.isClosed()) {
            plain.close();
        }
    }

    private void serve(Socket plain) {
        try (plain) {
            plain.setTcpNoDelay(true);
            plain.setSoTimeout(idleTimeoutMillis);
            answerAll(plain, security.accepted(plain));
        } catch (SocketException | SocketTimeoutException ended) {
            // This is a normal end: this node or the peer is stopping, or a pooled connection has been idle for too
            // long.
        } catch (IOException why) {
            if (Causes.find(EOFException.class, why).isEmpty()) {
                refusals.onRefused((InetSocketAddress) plain.getRemoteSocketAddress(), why);
            }
        } finally {
            open.remove(plain);
        }
    }

    private void answerAll(Socket plain, Socket secured) throws IOException {
        InputStream in = new BufferedInputStream(secured.getInputStream());
        OutputStream out = StallGuard.of(plain, SocketRpc.TIMEOUT_MILLIS).guard(secured.getOutputStream());
        boolean isOfLeader = false;
        try {
            while (true) {
                RaftNettyServerRequestProto request = RaftNettyServerRequestProto.parseFrom(MessageFraming.read(in));
                isOfLeader |= request.hasAppendEntriesRequest();
                var _ = answers.handle(request).thenAccept(reply -> send(reply, out, plain));
            }
        } finally {
            if (isOfLeader && !port.isClosed()) {
                answers.leaderDisconnected();
            }
        }
    }

    /**
     * Sends a reply on whichever thread completed it. The peer sends no other request on this connection until it has
     * the reply.
     */
    private static void send(RaftNettyServerReplyProto reply, OutputStream out, Socket plain) {
        try {
            synchronized (out) {
                MessageFraming.write(reply, out);
            }
        } catch (IOException gone) {
            try {
                plain.close();
            } catch (IOException alreadyClosed) {
                // The socket is unusable either way.
            }
        }
    }

    @Override
    public void close() throws IOException {
        port.close();
        for (Socket socket : open) {
            socket.close();
        }
    }
}
