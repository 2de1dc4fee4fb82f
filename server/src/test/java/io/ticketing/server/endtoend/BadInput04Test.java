package io.ticketing.server.endtoend;

import static io.ticketing.server.endtoend.Frames.all;
import static io.ticketing.server.endtoend.Frames04.acquire;
import static io.ticketing.server.endtoend.Frames04.acquireSet;
import static io.ticketing.server.endtoend.Frames04.bytes;
import static io.ticketing.server.endtoend.Frames04.error;
import static io.ticketing.server.endtoend.Frames04.frame;
import static io.ticketing.server.endtoend.Frames04.granted;
import static io.ticketing.server.endtoend.Frames04.header;
import static io.ticketing.server.endtoend.Frames04.release;
import static io.ticketing.server.endtoend.Frames04.releaseSet;
import static io.ticketing.server.endtoend.Frames04.released;
import static io.ticketing.server.endtoend.Frames04.set;
import static io.ticketing.server.endtoend.Frames04.setGranted;
import static io.ticketing.server.endtoend.Frames04.timedOut;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends invalid input on wire protocol 0.4. The server must reply as {@code docs/wire.md} says or close the connection,
 * and log at most one line. A second, well-behaved client holds one lock and waits for another during every test, and
 * must be unaffected.
 */
class BadInput04Test {
    private static final int BAD_KEY = 1;
    private static final int BAD_LEASE = 2;
    private static final int BAD_KEY_SET = 5;
    private static final int BAD_TOKEN = 7;
    private static final String LONGEST_KEY = "k".repeat(128);

    private final TestServer server = TestServer.start();
    private final LogLines log = new LogLines();
    private final RawSocket bystander = client();

    @BeforeEach
    void theBystanderHoldsOneLockAndWaitsForAnother() throws IOException {
        bystander.exchange(
                all(acquire(1, 0, 250, "mine"), acquire(2, 0, 250, "other")), all(granted(1, 1), granted(2, 2)));
        bystander.send(acquire(3, 255, 250, "other"));
        server.awaitWaiters(1);
    }

    @AfterEach
    void theBystanderIsUndisturbed() throws IOException {
        try (server;
                log;
                bystander) {
            assertThat(server.ownerOf("mine")).isPresent();
            assertThat(server.waiters()).isOne();
            bystander.exchange(acquire(4, 0, 250, "mine"), timedOut(4));
            bystander.exchange(release(5, 1, "mine"), released(5));
        }
    }

    private RawSocket client() {
        try {
            return server.client(WireVersion.V0_4);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    // ---- complete frames with invalid content

    static Stream<Arguments> wrongContent() {
        return Stream.of(
                Arguments.of("a lease of 0", acquire(1, 0, 0, "k"), BAD_LEASE),
                Arguments.of("a lease of 251", acquire(1, 0, 251, "k"), BAD_LEASE),
                Arguments.of("a lease of 255", acquire(1, 0, 255, "k"), BAD_LEASE),
                Arguments.of("a lease of 0 for a set", acquireSet(1, 0, set(2, "a", "b")), BAD_LEASE),
                Arguments.of("a lease of 251 for a set", acquireSet(1, 251, set(2, "a", "b")), BAD_LEASE),
                Arguments.of("an empty key", acquire(1, 0, 30, ""), BAD_KEY),
                Arguments.of("a space", acquire(1, 0, 30, "a b"), BAD_KEY),
                Arguments.of("a carriage return", acquire(1, 0, 30, "a\r"), BAD_KEY),
                Arguments.of("a line feed", acquire(1, 0, 30, "a\nb"), BAD_KEY),
                Arguments.of("a byte that UTF-8 has not", acquire(1, 0, 30, "\u00ff"), BAD_KEY),
                Arguments.of("a character cut off", acquire(1, 0, 30, "\u00e2\u0082"), BAD_KEY),
                Arguments.of("an overlong form", acquire(1, 0, 30, "\u00c0\u00af"), BAD_KEY),
                Arguments.of("a surrogate", acquire(1, 0, 30, "\u00ed\u00a0\u0080"), BAD_KEY),
                Arguments.of("a release of an empty key", release(1, 1, ""), BAD_KEY),
                Arguments.of("a release with a space", release(1, 1, "mi ne"), BAD_KEY),
                Arguments.of("a release of no UTF-8", release(1, 1, "\u00ff"), BAD_KEY),
                Arguments.of("token 0", release(1, 0, "mine"), BAD_TOKEN),
                Arguments.of("token 0 for a set", releaseSet(1, 0, set(2, "a", "b")), BAD_TOKEN),
                Arguments.of("a set of 0", acquireSet(1, 30, set(0)), BAD_KEY_SET),
                Arguments.of("a set of 1", acquireSet(1, 30, set(1, "a")), BAD_KEY_SET),
                Arguments.of("a set of 17", acquireSet(1, 30, set(17, keys(17))), BAD_KEY_SET),
                Arguments.of("a count of 255", acquireSet(1, 30, set(255, "a", "b")), BAD_KEY_SET),
                Arguments.of("an unsorted set", acquireSet(1, 30, set(2, "b", "a")), BAD_KEY_SET),
                Arguments.of("a key twice", acquireSet(1, 30, set(2, "a", "a")), BAD_KEY_SET),
                Arguments.of("fewer records than counted", acquireSet(1, 30, set(3, "a", "b")), BAD_KEY_SET),
                Arguments.of("more records than counted", acquireSet(1, 30, set(2, "a", "b", "c")), BAD_KEY_SET),
                Arguments.of("a record past the body", acquireSet(1, 30, bytes(2, 1, 'a', 200, 'b')), BAD_KEY_SET),
                Arguments.of("an empty key in a set", acquireSet(1, 30, set(2, "", "b")), BAD_KEY),
                Arguments.of("a space in a set", acquireSet(1, 30, set(2, "a", "b c")), BAD_KEY),
                Arguments.of("a key of 129 bytes in a set", acquireSet(1, 30, set(2, "a", LONGEST_KEY + "k")), BAD_KEY),
                Arguments.of("a release of a set of 1", releaseSet(1, 1, set(1, "mine")), BAD_KEY_SET),
                Arguments.of("a release of 17", releaseSet(1, 1, set(17, keys(17))), BAD_KEY_SET),
                Arguments.of("a release of a key twice", releaseSet(1, 1, set(2, "mine", "mine")), BAD_KEY_SET),
                Arguments.of("a release past its body", releaseSet(1, 1, bytes(2, 1, 'a', 9, 'b')), BAD_KEY_SET));
    }

    private static String[] keys(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> String.valueOf((char) ('a' + i)))
                .toArray(String[]::new);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("wrongContent")
    void wrongContentIsAnsweredWithItsCodeAndTheConnectionGoesOn(String what, byte[] request, int code)
            throws IOException {
        try (RawSocket peer = client()) {
            peer.exchange(request, error(1, code));
            peer.exchange(acquire(2, 0, 30, "next"), granted(2, 3));
        }
        assertThat(server.keyCount()).as("mine, other and next").isEqualTo(3);
        assertThat(log.lines()).as(what).singleElement().asString().contains("invalid request on wire 0.4");
    }

    @Test
    void tenWrongRequestsAreTenAnswersAndOneLineInTheLog() throws IOException {
        try (RawSocket peer = client()) {
            for (int id = 1; id <= 10; id++) {
                peer.exchange(acquire(id, 0, 0, "k"), error(id, BAD_LEASE));
            }
        }
        assertThat(log.lines()).hasSize(1);
    }

    @Test
    void whatIsJustWithinTheLimitsIsServed() throws IOException {
        try (RawSocket peer = client()) {
            peer.exchange(acquire(1, 0, 1, LONGEST_KEY), granted(1, 3));
            peer.exchange(acquire(2, 255, 250, "a\tb\0"), granted(2, 4));
            peer.exchange(acquireSet(3, 250, set(16, keys(16))), setGranted(3, 5));
            peer.exchange(acquire(-1, 0, 30, "last"), granted(-1, 6));
        }
        assertThat(log.lines()).isEmpty();
    }

    // ---- invalid frames

    static Stream<Arguments> framesThatAreNone() {
        return Stream.of(
                Arguments.of("request id 0", acquire(0, 0, 30, "x")),
                Arguments.of("request id 0 of a release", release(0, 1, "mine")),
                Arguments.of("request id 0 of a set", acquireSet(0, 30, set(2, "a", "b"))),
                Arguments.of("request id 0 of the release of a set", releaseSet(0, 1, set(2, "a", "b"))),
                Arguments.of("a request id again", acquire(5, 0, 30, "x")),
                Arguments.of("a request id again, of another kind", release(5, 1, "mine")),
                Arguments.of("a request id that falls", acquire(4, 0, 30, "x")),
                Arguments.of("a key of 129 bytes", acquire(6, 0, 30, LONGEST_KEY + "k")),
                Arguments.of("a release of 129 bytes", release(6, 1, LONGEST_KEY + "k")),
                Arguments.of("a body length of 0", header('A', 0)),
                Arguments.of("a body length of 65535", header('A', 65_535)),
                Arguments.of("a set longer than any", header('S', 2_076)),
                Arguments.of("the release of a set longer than any", header('G', 2_082)),
                Arguments.of("a body without a whole request id", frame('A', bytes(0, 0, 0, 6))),
                Arguments.of("a body without its lease", frame('A', bytes(0, 0, 0, 0, 0, 0, 0, 6, 1))),
                Arguments.of("an unknown opcode", frame('Q', bytes(0, 0, 0, 0, 0, 0, 0, 6))),
                Arguments.of("a reply", timedOut(6)),
                Arguments.of("a line feed, as on the other wire", new byte[] {'\n', 0, 0}),
                Arguments.of("the other wire", Frames.acquire(0, 30, 9, "key")),
                Arguments.of("a web browser", "GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(US_ASCII)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("framesThatAreNone")
    void anInvalidFrameClosesTheConnectionAfterTheEarlierReplies(String what, byte[] bytes) throws IOException {
        try (RawSocket peer = client()) {
            peer.send(all(acquire(5, 0, 30, "before"), bytes, acquire(7, 0, 30, "behind")));
            peer.expect(granted(5, 3));
            peer.expectClose();
        }
        server.awaitConnections(1);
        assertThat(server.ownerOf("before")).isPresent();
        assertThat(server.keyCount()).as("mine, other and before").isEqualTo(3);
        assertThat(log.lines()).as(what).singleElement().asString().contains("invalid request on wire 0.4");
    }

    @Test
    void aBodyLengthOverTheLimitIsJudgedWithoutItsBody() throws IOException {
        try (RawSocket peer = client()) {
            peer.send(header('A', 139));
            peer.expectClose();
        }
    }

    @Test
    void aBodyLengthThatPromisesMoreThanComesIsNoRequest() throws IOException {
        byte[] lying = acquire(1, 0, 30, "k");
        lying[2]++;
        try (RawSocket peer = client()) {
            peer.send(lying);
            peer.endOutput();
            peer.expectClose();
        }
        assertThat(server.ownerOf("k")).isEmpty();
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void aBodyLengthThatPromisesLessThanComesEndsTheConnectionAtTheRest() throws IOException {
        byte[] lying = acquire(1, 0, 30, "kQQ");
        lying[2] = (byte) (lying[2] - 2);
        try (RawSocket peer = client()) {
            peer.send(all(lying, bytes(0)));
            peer.expect(granted(1, 3));
            peer.expectClose();
        }
        assertThat(server.ownerOf("k")).isPresent();
    }

    @Test
    void aFrameCutAtAnyByteByTheEndOfTheConnectionIsNoRequest() throws IOException {
        byte[] frame = acquireSet(1, 30, set(2, "cut", "off"));
        for (int length = 1; length < frame.length; length++) {
            try (RawSocket peer = client()) {
                peer.send(Arrays.copyOf(frame, length));
                peer.endOutput();
                peer.expectClose();
            }
        }
        server.awaitConnections(1);
        assertThat(server.keyCount()).as("mine and other").isEqualTo(2);
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void aFrameThatComesByteByByteIsARequest() throws IOException {
        try (RawSocket peer = client()) {
            for (byte one : acquire(0x0A0A_0A0A_0A0A_0A0AL, 0, 30, "slow")) {
                peer.send(new byte[] {one});
            }
            peer.expect(granted(0x0A0A_0A0A_0A0A_0A0AL, 3));
        }
    }

    @Test
    void arbitraryBytesCloseTheConnectionAndFreeNoOtherLock() throws IOException {
        Random random = new Random(5226);
        for (int round = 0; round < 200; round++) {
            byte[] garbage = new byte[1 + random.nextInt(400)];
            random.nextBytes(garbage);
            if (round % 2 == 0 && garbage.length > 2) {
                garbage[0] = (byte) "ARSG".charAt(round / 2 % 4);
                garbage[1] = 0;
            }
            try (RawSocket peer = round % 3 == 0 ? server.beforeHandshake(WireVersion.V0_4) : client()) {
                peer.send(garbage);
                peer.endOutput();
                peer.readToTheEnd();
            }
        }
        server.awaitConnections(1);
        assertThat(server.count(MatrixRow.R1) + server.count(MatrixRow.R2)).isZero();
    }

    // ---- handshakes

    static Stream<byte[]> wrongAnswers() {
        return Stream.of(new byte[32], "GET / HTTP/1.1\r\nHost: somewhere\r\n".getBytes(US_ASCII));
    }

    @ParameterizedTest
    @MethodSource("wrongAnswers")
    void aWrongAnswerIsRejectedInOneByteAndNothingBehindItIsCarriedOut(byte[] answer) throws IOException {
        try (RawSocket peer = server.beforeHandshake(WireVersion.V0_4)) {
            peer.read(28);
            peer.send(all(answer, release(1, 1, "mine"), acquire(2, 0, 30, "k")));
            peer.expect(new byte[] {0});
            peer.expectClose();
        }
        assertThat(server.ownerOf("k")).isEmpty();
        assertThat(log.lines()).singleElement().asString().contains("refused");
    }

    @Test
    void anAnswerToAnotherHelloIsRejected() throws IOException {
        try (RawSocket first = server.beforeHandshake(WireVersion.V0_4);
                RawSocket second = server.beforeHandshake(WireVersion.V0_4)) {
            byte[] helloOfFirst = first.read(28);
            second.read(28);
            second.send(RawSocket.answerTo(helloOfFirst)).expect(new byte[] {0});
            second.expectClose();
        }
    }

    @Test
    void aDisconnectDuringTheHandshakeLeavesNoState() throws IOException {
        for (int length = 0; length < 32; length++) {
            try (RawSocket peer = server.beforeHandshake(WireVersion.V0_4)) {
                peer.send(Arrays.copyOf(RawSocket.answerTo(peer.read(28)), length));
                peer.endOutput();
                peer.expectClose();
            }
        }
        server.awaitConnections(1);
        assertThat(log.lines()).isEmpty();
    }
}
