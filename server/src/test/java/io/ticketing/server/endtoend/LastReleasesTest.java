package io.ticketing.server.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests a client that sends its releases right behind its handshake, and leaves without reading a reply. */
class LastReleasesTest {
    private static final int KEYS = 1_000;

    @Test
    void everyReleaseCountsAfterAClose() throws IOException {
        assertThat(keysLeftAfter(RawSocket::close)).isZero();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Other systems discard unread input at a reset.")
    void everyReleaseCountsAlthoughNoReplyCanBeWritten() throws IOException {
        assertThat(keysLeftAfter(RawSocket::reset)).isZero();
    }

    private interface Leaving {
        void leave(RawSocket client) throws IOException;
    }

    private static int keysLeftAfter(Leaving leaving) throws IOException {
        try (TestServer server = TestServer.start();
                RawSocket holder = server.client();
                RawSocket client = server.beforeHandshake()) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            String hello = client.readLine();
            bytes.writeBytes((RawSocket.answerTo(hello.substring(hello.indexOf(' ') + 1)) + "\n")
                    .getBytes(StandardCharsets.US_ASCII));
            for (int i = 0; i < KEYS; i++) {
                String key = "k" + i;
                byte[] grant = holder.send(Frames.acquire(0, 600, 1, key)).read(Frames.granted(1, 1, key).length);
                bytes.writeBytes(Frames.release(ByteBuffer.wrap(grant).getLong(1), key));
            }
            // The client acts on the server's thread, so that it has left before the server reads.
            int held = server.read(blocked -> {
                try {
                    leaving.leave(client.send(bytes.toByteArray()));
                    return blocked.loop().state().keyCount();
                } catch (IOException failed) {
                    throw new UncheckedIOException(failed);
                }
            });
            assertThat(held).isEqualTo(KEYS);
            server.awaitConnections(1);
            return server.keyCount();
        }
    }
}
