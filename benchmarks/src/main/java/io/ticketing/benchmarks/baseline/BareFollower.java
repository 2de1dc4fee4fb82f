package io.ticketing.benchmarks.baseline;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/** Stores the entries of one {@link BareLeader}, and acknowledges each with a byte. It prints its port when it is ready. */
public final class BareFollower {
    private BareFollower() {}

    /** Starts the follower. The argument is the file for its log. */
    public static void main(String[] arguments) throws IOException {
        BareLog log = new BareLog(Path.of(arguments[0]));
        try (ServerSocketChannel port =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            System.out.println("port " + port.socket().getLocalPort());
            follow(port.accept().setOption(StandardSocketOptions.TCP_NODELAY, true), log);
        }
    }

    private static void follow(SocketChannel leader, BareLog log) throws IOException {
        ByteBuffer entry = ByteBuffer.allocateDirect(BareLog.MAX_ENTRY_BYTES);
        ByteBuffer acknowledgement = ByteBuffer.allocateDirect(1);
        while (leader.read(entry) >= 0) {
            if (entry.position() >= Integer.BYTES && entry.position() == entry.getInt(0)) {
                log.append(entry.flip());
                entry.clear();
                leader.write(acknowledgement.clear());
            }
        }
    }
}
