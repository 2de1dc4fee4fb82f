package io.ticketing.testing;

import io.ticketing.protocol.HostPort;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** A SOCKS5 proxy on loopback. It connects only the addresses in its table, and refuses all others. */
public final class SocksServer implements AutoCloseable {
    private final Map<HostPort, HostPort> table;
    private final ServerSocket port;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final List<HostPort> requests = new CopyOnWriteArrayList<>();

    /**
     * Starts the proxy.
     *
     * @param table the real address for each name and port that clients may ask for
     */
    public SocksServer(Map<HostPort, HostPort> table) {
        this.table = table;
        try {
            port = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
        } catch (IOException cannot) {
            throw new UncheckedIOException(cannot);
        }
        inBackground(port, () -> {
            while (!port.isClosed()) {
                Socket client = port.accept();
                sockets.add(client);
                inBackground(client, () -> serve(client));
            }
        });
    }

    public HostPort address() {
        return new HostPort("127.0.0.1", port.getLocalPort());
    }

    /** Returns the addresses that clients have asked for, in order. */
    public List<HostPort> requests() {
        return List.copyOf(requests);
    }

    private void serve(Socket client) throws IOException {
        DataInputStream in = new DataInputStream(client.getInputStream());
        in.skipNBytes(1);
        in.skipNBytes(in.readUnsignedByte());
        client.getOutputStream().write(new byte[] {5, 0});
        in.skipNBytes(3);
        String host = in.readByte() == 1
                ? InetAddress.getByAddress(in.readNBytes(4)).getHostAddress()
                : new String(in.readNBytes(in.readUnsignedByte()), StandardCharsets.US_ASCII);
        HostPort asked = new HostPort(host, in.readUnsignedShort());
        requests.add(asked);
        HostPort real = table.get(asked);
        client.getOutputStream().write(new byte[] {5, (byte) (real == null ? 5 : 0), 0, 1, 0, 0, 0, 0, 0, 0});
        if (real != null) {
            try (Socket server = new Socket(real.host(), real.port())) {
                inBackground(client, () -> server.getInputStream().transferTo(client.getOutputStream()));
                in.transferTo(server.getOutputStream());
            }
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void inBackground(AutoCloseable socket, Work work) {
        Thread thread = new Thread(
                () -> {
                    try (socket) {
                        work.run();
                    } catch (Exception closed) {
                        // One of the sockets was closed, which ends this connection.
                    }
                },
                "test-socks");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        port.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
