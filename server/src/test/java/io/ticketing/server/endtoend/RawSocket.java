package io.ticketing.server.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A socket that sends and expects exact bytes. Reads time out after a minute. */
final class RawSocket implements AutoCloseable {
    private static final int PATIENCE_MILLIS = 60_000;

    private final Socket socket;

    RawSocket(Socket socket) {
        this.socket = socket;
    }

    /** Connects without reading or sending anything. */
    static RawSocket open(HostPort server) throws IOException {
        Socket socket = new Socket(server.host(), server.port());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(PATIENCE_MILLIS);
        return new RawSocket(socket);
    }

    /** Connects and completes the wire 0.3 handshake without a client token. */
    static RawSocket connected03(HostPort server) throws IOException {
        RawSocket socket = open(server);
        String line = socket.readLine();
        socket.send((answerTo(line.substring(line.indexOf(' ') + 1)) + "\n").getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    /** Connects and completes the wire 0.4 handshake without a client token. */
    static RawSocket connected04(HostPort server) throws IOException {
        RawSocket socket = open(server);
        byte[] hello = socket.read(28);
        return socket.send(answerTo(hello)).expect(new byte[] {1});
    }

    /**
     * Computes the handshake answer for a single server without a token. It follows {@code docs/wire.md} and does not
     * use the product's code.
     */
    static byte[] answerTo(byte[] hello) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(new byte[1], "HmacSHA256"));
            mac.update("TCK/CLIENT/AUTH3".getBytes(StandardCharsets.US_ASCII));
            mac.update(hello, 8, 3);
            mac.update(MessageDigest.getInstance("SHA-256")
                    .digest("ticketing/single/v3".getBytes(StandardCharsets.US_ASCII)));
            mac.update(hello, 11, 17);
            return mac.doFinal();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    static String answerTo(String nonce) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(nonce.getBytes(StandardCharsets.ISO_8859_1));
            return Base64.getUrlEncoder().withoutPadding().encodeToString(digest);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    RawSocket send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    RawSocket send(String text) throws IOException {
        return send(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Reads exactly this many bytes. */
    byte[] read(int length) throws IOException {
        byte[] heard = socket.getInputStream().readNBytes(length);
        assertThat(heard).hasSize(length);
        return heard;
    }

    /** Asserts that these bytes arrive next. */
    RawSocket expect(byte[] expected) throws IOException {
        byte[] heard = socket.getInputStream().readNBytes(expected.length);
        assertThat(HexFormat.ofDelimiter(" ").formatHex(heard))
                .isEqualTo(HexFormat.ofDelimiter(" ").formatHex(expected));
        return this;
    }

    /** Sends the bytes and asserts the response. */
    RawSocket exchange(byte[] said, byte[] expected) throws IOException {
        return send(said).expect(expected);
    }

    String readLine() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = socket.getInputStream().read();
                next != '\n';
                next = socket.getInputStream().read()) {
            assertThat(next).as("a byte of a line, so far %s", line).isNotNegative();
            line.write(next);
        }
        return line.toString(StandardCharsets.ISO_8859_1);
    }

    /** Asserts that the server closes the connection without sending anything more. */
    void expectClose() throws IOException {
        assertThat(readToTheEnd()).isEmpty();
    }

    /** Reads until the server closes or resets the connection. */
    byte[] readToTheEnd() throws IOException {
        ByteArrayOutputStream heard = new ByteArrayOutputStream();
        try {
            socket.getInputStream().transferTo(heard);
        } catch (SocketException reset) {
            assertThat(reset).hasMessageContaining("reset");
        }
        return heard.toByteArray();
    }

    /** Shuts down the output. The socket can still receive. */
    void endOutput() throws IOException {
        socket.shutdownOutput();
    }

    /** Resets the connection as a crashed process does. Unsent data is discarded and no more is accepted. */
    void reset() throws IOException {
        socket.setSoLinger(true, 0);
        socket.close();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
