package io.ticketing.app.operations.connection.tunnel;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.ticketing.protocol.HostPort;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.Deque;

/** The loopback port on which a tunnel's program listens. */
record LocalPort(int number) {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final int TIMEOUT_MILLIS = 2000;
    private static final int GOODBYE_MILLIS = 300;
    private static final int MAX_GREETING_BYTES = 4096;
    /** SOCKS5 with one method, which is "no authentication". The reply has two bytes. */
    private static final byte[] SOCKS_HELLO = {5, 1, 0};
    /** SOCKS5, connect, a reserved byte, and "a name follows". The reply of {@code ssh} has ten bytes. */
    private static final byte[] SOCKS_CONNECT = {5, 1, 0, 3};

    private static final int MAX_RECENT = 128;
    private static final int MAX_TRIES = 20;
    /** A port stays free until its program listens, so the system could offer it for a second program meanwhile. */
    private static final Deque<Integer> RECENT = new ArrayDeque<>();

    static synchronized LocalPort free() throws IOException {
        int number = offeredBySystem();
        for (int tries = 1; tries < MAX_TRIES && RECENT.contains(number); tries++) {
            number = offeredBySystem();
        }
        if (RECENT.size() == MAX_RECENT) {
            RECENT.removeFirst();
        }
        RECENT.addLast(number);
        return new LocalPort(number);
    }

    private static int offeredBySystem() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, LOOPBACK)) {
            return socket.getLocalPort();
        }
    }

    HostPort address() {
        return new HostPort(LOOPBACK.getHostAddress(), number);
    }

    boolean isListening() {
        try (Socket socket = connect()) {
            // TCP connects a socket to itself if the system happens to choose the unused port as its source.
            if (socket.getLocalPort() == number) {
                socket.setSoLinger(true, 0);
                return false;
            }
            sayGoodbye(socket);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Returns whether the SOCKS proxy of {@code ssh} on this port refuses to connect. A slow reply is no refusal. */
    boolean refusesToReach(HostPort destination) {
        try (Socket socket = connect()) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(SOCKS_HELLO);
            socket.getInputStream().skipNBytes(2);
            socket.getOutputStream().write(connectRequest(destination));
            byte[] reply = socket.getInputStream().readNBytes(10);
            return reply.length < 2 || reply[1] != 0;
        } catch (SocketTimeoutException slow) {
            return false;
        } catch (IOException closed) {
            return true;
        }
    }

    private static byte[] connectRequest(HostPort destination) throws IOException {
        byte[] host = destination.host().getBytes(US_ASCII);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream request = new DataOutputStream(bytes);
        request.write(SOCKS_CONNECT);
        request.writeByte(host.length);
        request.write(host);
        request.writeShort(destination.port());
        return bytes.toByteArray();
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        socket.connect(new InetSocketAddress(LOOPBACK, number), TIMEOUT_MILLIS);
        return socket;
    }

    /** Reads what the far end sends, because closing with unread bytes resets a connection, which ends some programs. */
    private static void sayGoodbye(Socket socket) {
        try {
            socket.setSoTimeout(GOODBYE_MILLIS);
            socket.shutdownOutput();
            var _ = socket.getInputStream().readNBytes(MAX_GREETING_BYTES);
        } catch (IOException expected) {
            // The port has accepted the connection, which is all that the caller wants to know.
        }
    }
}
