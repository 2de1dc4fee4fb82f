package io.ticketing.benchmarks.server;

import io.ticketing.protocol.HostPort;
import io.ticketing.wire.v03.Handshake;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/**
 * A minimal blocking client for wire 0.3. It does so little work that a benchmark measures the server and not the
 * client. This class is not thread-safe.
 */
final class BareClient implements AutoCloseable {
    private static final int HOUR_SECONDS = 3_600;
    private static final int BATCH = 500;
    private static final int FREE_KEYS = 8_000;
    private static final int BUFFER_BYTES = 4_096;

    private final Socket socket;
    private final DataOutputStream out;
    private final DataInputStream in;
    private long owner;
    private int operations;

    BareClient(HostPort server) throws IOException {
        socket = new Socket(server.host(), server.port());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(30_000);
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES));
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
        ByteArrayOutputStream hello = new ByteArrayOutputStream();
        for (byte next = in.readByte(); next != '\n'; next = in.readByte()) {
            hello.write(next);
        }
        out.writeBytes(Handshake.answer(
                        new byte[0], Handshake.nonceOf(hello.toByteArray()).orElseThrow()) + "\n");
        operate(1);
    }

    /** Acquires {@code count} free keys in one batch, releases them in another, and returns {@code count}. */
    int operate(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            acquire(freeKey(i), 30);
        }
        out.flush();
        for (int i = 0; i < count; i++) {
            byte[] key = freeKey(i);
            long token = readGrant(key);
            out.write('R');
            out.writeLong(token);
            out.write(key);
        }
        out.flush();
        for (int i = 0; i < count; i++) {
            expect('R');
            in.skipNBytes((long) Long.BYTES + freeKey(i).length);
        }
        operations += count;
        return count;
    }

    /**
     * Acquires the keys with the numbers {@code from} (inclusive) to {@code to} (exclusive), with a lease of one hour.
     */
    void hold(int from, int to) throws IOException {
        hold(from, to, () -> HOUR_SECONDS);
    }

    void hold(int from, int to, IntSupplier leaseSeconds) throws IOException {
        for (int first = from; first < to; first += BATCH) {
            List<byte[]> keys = IntStream.range(first, Math.min(to, first + BATCH))
                    .mapToObj(BareClient::heldKey)
                    .toList();
            for (byte[] key : keys) {
                acquire(key, leaseSeconds.getAsInt());
            }
            out.flush();
            for (byte[] key : keys) {
                var _ = readGrant(key);
            }
        }
    }

    /**
     * Adds one waiter to each of the first {@code count} held keys, and returns when the server has queued them all.
     */
    void queue(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            acquire(heldKey(i), HOUR_SECONDS);
        }
        operate(1);
    }

    /** Returns a key of 16 bytes, followed by the newline that ends a request. */
    private static byte[] heldKey(int number) {
        return ("orders/" + (100_000_000 + number) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private byte[] freeKey(int offset) {
        return ("free/" + (operations + offset) % FREE_KEYS + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private void acquire(byte[] key, int leaseSeconds) throws IOException {
        out.write('A');
        out.writeShort(HOUR_SECONDS);
        out.writeShort(leaseSeconds);
        out.writeLong(++owner);
        out.write(key);
    }

    private long readGrant(byte[] key) throws IOException {
        expect('A');
        long token = in.readLong();
        in.skipNBytes((long) Long.BYTES + key.length);
        return token;
    }

    private void expect(char opcode) throws IOException {
        char found = (char) in.readByte();
        if (found != opcode) {
            throw new IOException("The server answered " + found + " instead of " + opcode + ".");
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
