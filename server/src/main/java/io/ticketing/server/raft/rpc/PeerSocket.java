package io.ticketing.server.raft.rpc;

import io.ticketing.protocol.HostPort;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerReplyProto;
import org.apache.ratis.proto.netty.NettyProtos.RaftNettyServerRequestProto;

/** A connection to a peer, on which a request waits for its reply. Used by one thread at a time; closed by any. */
final class PeerSocket implements Closeable {
    private final Socket socket;
    private final InputStream in;

    private PeerSocket(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream());
    }

    /** Looks the host up and connects, in so many milliseconds or not at all. */
    static PeerSocket open(HostPort peer, PeerSecurity security, int timeoutMillis) throws IOException {
        Socket plain = new Socket();
        try {
            plain.setTcpNoDelay(true);
            plain.setSoTimeout(timeoutMillis);
            plain.connect(new InetSocketAddress(peer.host(), peer.port()), timeoutMillis);
            return new PeerSocket(security.opened(plain, peer));
        } catch (IOException | RuntimeException failure) {
            plain.close();
            throw failure;
        }
    }

    RaftNettyServerReplyProto ask(RaftNettyServerRequestProto request, int timeoutMillis) throws IOException {
        socket.setSoTimeout(timeoutMillis);
        Envelopes.write(request, socket.getOutputStream());
        return RaftNettyServerReplyProto.parseFrom(Envelopes.read(in));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
