package io.ticketing.server.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Grantee;
import io.ticketing.server.lock.InitialHolder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class SnapshotCodecTest {
    private static final long NOW = 99;

    private static Replica some() {
        Replica replica = new Replica();
        replica.apply(new LogEntry.Takeover(2), 1, 10);
        replica.apply(
                new LogEntry.Decisions(
                        1,
                        1,
                        List.of(
                                new Decision.Granted(KeySet.of(Key.of("a"), Key.of("b")), -2, -1, 50, null),
                                new Decision.Granted(KeySet.of(Key.of("c")), -1, 0, 60, null))),
                2,
                20);
        return replica;
    }

    private static byte[] written(Replica replica) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SnapshotCodec.write(replica.copy(), bytes);
        return bytes.toByteArray();
    }

    private static Replica.Copy read(byte[] bytes) throws IOException {
        return SnapshotCodec.read(new ByteArrayInputStream(bytes), NOW);
    }

    @Test
    void aReplicaRoundTripsWithRestartedLeases() throws IOException {
        Replica before = some();
        Replica after = new Replica();
        after.load(read(written(before)));

        assertThat(after.progress()).isEqualTo(before.progress());
        assertThat(after.indexedChecksum()).isEqualTo(before.indexedChecksum());
        assertThat(after.copy().holders())
                .containsExactlyInAnyOrder(
                        new InitialHolder(KeySet.of(Key.of("a"), Key.of("b")), -1, -2, NOW, 50, null),
                        new InitialHolder(KeySet.of(Key.of("c")), 0, -1, NOW, 60, null));
    }

    @Test
    void aSnapshotOfTheFirstFormatIsReadWhole() throws IOException {
        byte[] stored = HexFormat.of()
                .parseHex("54434b534e41503100000000000000020000000000000001000000000000000100000002ffffffff"
                        + "ffffffffe9cd4f3e77cd7fbf00000002fffffffffffffffeffffffffffffffff0000000000000032"
                        + "0201610162ffffffffffffffff0000000000000000000000000000003c010163000000007c6be62c");
        Replica after = new Replica();
        after.load(read(stored));

        assertThat(passesValidation(stored)).isTrue();
        assertThat(after.copy()).isEqualTo(read(written(some())));
    }

    @Test
    void aSnapshotKeepsTheHoldersClients() throws IOException {
        Replica before = some();
        Grantee billing = new Grantee("[::1]:4000", "billing", WireVersion.V0_3);
        before.apply(
                new LogEntry.Decisions(1, 2, List.of(new Decision.Granted(KeySet.of(Key.of("d")), 9, 0, 60, billing))),
                4,
                30);
        Replica after = new Replica();
        after.load(read(written(before)));

        assertThat(written(before)).startsWith("TCKSNAP2".getBytes(UTF_8));
        assertThat(passesValidation(written(before))).isTrue();
        assertThat(after.copy().holders()).extracting(InitialHolder::grantee).containsExactly(null, null, billing);
    }

    @Test
    void aSnapshotHasTheThirdFormatOnlyWhileItHasAHorizon() throws IOException {
        Replica before = some();
        before.apply(new LogEntry.Decisions(1, 2, List.of(), new Horizon(5, 6)), 3, 30);
        Replica after = new Replica();
        after.load(read(written(before)));

        assertThat(written(before)).startsWith("TCKSNAP3".getBytes(UTF_8));
        assertThat(after.copy().horizon()).isEqualTo(new Horizon(5, 6));
        after.apply(new LogEntry.Decisions(1, 3, List.of()), 4, 40);
        assertThat(written(after)).startsWith("TCKSNAP2".getBytes(UTF_8));
    }

    @Test
    void onlyACompleteUndamagedSnapshotIsValid() throws IOException {
        byte[] whole = written(some());
        assertThat(passesValidation(whole)).isTrue();
        for (int at = 0; at < whole.length; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 1;
            assertThat(passesValidation(damaged)).isFalse();
            assertThat(passesValidation(Arrays.copyOf(whole, at))).isFalse();
        }
    }

    @Test
    void aSnapshotOfManyBuffersIsValidAndRoundTrips() throws IOException {
        List<InitialHolder> holders = LongStream.rangeClosed(1, 30_000)
                .mapToObj(token -> new InitialHolder(KeySet.of(Key.of("key-" + token)), 1, token, NOW, 60, null))
                .toList();
        Replica replica = new Replica();
        replica.load(Replica.Copy.of(1, 30_000, holders));

        assertThat(passesValidation(written(replica))).isTrue();
        assertThat(read(written(replica))).isEqualTo(replica.copy());
    }

    @Test
    void theChecksumIsFoundOnEitherSideOfTheEndOfABuffer() throws IOException {
        for (int length = (1 << 18) - 9; length <= (1 << 18) + 9; length++) {
            byte[] bytes = Arrays.copyOf("TCKSNAP1".getBytes(UTF_8), length);
            assertThat(passesValidation(bytes)).isFalse();
            assertThat(passesValidation(withChecksum(bytes))).isTrue();
        }
    }

    private static byte[] withChecksum(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, bytes.length - Long.BYTES);
        return ByteBuffer.wrap(bytes.clone())
                .putLong(bytes.length - Long.BYTES, checksum.getValue())
                .array();
    }

    private static boolean passesValidation(byte[] bytes) throws IOException {
        return SnapshotCodec.isValid(new ByteArrayInputStream(bytes));
    }

    @Test
    void anEmptyReplicaRoundTrips() throws IOException {
        assertThat(read(written(new Replica()))).isEqualTo(new Replica().copy());
    }

    @Test
    void aSnapshotReplacesWhatWasThere() throws IOException {
        Replica after = some();
        after.load(read(written(new Replica())));

        assertThat(after.copy()).isEqualTo(new Replica().copy());
    }

    @Test
    void aTruncatedSnapshotIsRejected() throws IOException {
        byte[] whole = written(some());
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> read(cut)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void everyDamagedBitIsSeen() throws IOException {
        byte[] whole = written(some());
        for (int bit = 0; bit < whole.length * 8; bit++) {
            byte[] damaged = whole.clone();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            assertThatThrownBy(() -> read(damaged)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aFileThatIsNoSnapshotIsRejected() {
        assertThatThrownBy(() -> read("something else".getBytes(UTF_8)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("not a snapshot");
    }

    @Test
    void aNewerFormatIsDistinguishedFromADamagedVersion() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SnapshotCodec.write(new Replica().copy(), out);
        byte[] bytes = out.toByteArray();
        bytes[7] = '4';
        assertThatThrownBy(() -> SnapshotCodec.read(new ByteArrayInputStream(bytes), 0))
                .isExactlyInstanceOf(IOException.class);

        assertThatThrownBy(() -> read(withChecksum(bytes)))
                .isInstanceOf(NewerFormatException.class)
                .hasMessageContaining("format 4 from a newer release");
    }

    @Test
    void aNewerVersionWithoutAChecksumIsDamage() {
        assertThatThrownBy(() -> read("TCKSNAP4".getBytes(UTF_8))).isExactlyInstanceOf(IOException.class);
    }
}
