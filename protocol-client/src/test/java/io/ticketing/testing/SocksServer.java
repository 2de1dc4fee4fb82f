package io.ticketing.testing;

import io.ticketing.protocol.HostPort;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** A SOCKS5 proxy on loopback. It connects only the addresses in its table, and refuses all others. */
public final class SocksServer implements AutoCloseable {
    private final Map<HostPort, HostPort> table;
    private final FaultyProxy proxy;
    private final List<HostPort> requests = new CopyOnWriteArrayList<>();

    /**
     * Starts the proxy.
     *
     * @param table the real address for each name and port that clients may ask for
     */
    public SocksServer(Map<HostPort, HostPort> table) {
        this.table = table;
        try {
            proxy = FaultyProxy.routed(this::negotiate);
        } catch (IOException cannot) {
            throw new UncheckedIOException(cannot);
        }
    }

    public HostPort address() {
        return proxy.address();
    }

    /** Returns the addresses that clients have asked for, in order. */
    public List<HostPort> requests() {
        return List.copyOf(requests);
    }

    private HostPort negotiate(Socket client) throws IOException {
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
        if (real == null) {
            throw new ConnectException(asked + " is not in the table.");
        }
        return real;
    }

    @Override
    public void close() throws IOException {
        proxy.close();
    }
}
