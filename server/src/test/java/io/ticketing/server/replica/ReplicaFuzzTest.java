package io.ticketing.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.Grantee;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.testing.FuzzTarget;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Checks that any input that decodes as a log entry or a snapshot encodes to the same bytes again. For a snapshot, the
 * test appends the correct checksum to the input.
 */
class ReplicaFuzzTest extends FuzzTarget {
    @Override
    protected int seededInputs() {
        return 20_000;
    }

    @Override
    protected List<byte[]> examples() throws IOException {
        byte[] snapshot = written(Replica.Copy.of(
                3,
                9,
                List.of(
                        new InitialHolder(KeySet.of(Key.of("a"), Key.of("b")), 1, 8, 0, 50, null),
                        new InitialHolder(
                                KeySet.of(Key.of("c")), 2, 9, 0, 60, new Grantee("h:1", "n", WireVersion.V0_3)))));
        return Stream.concat(
                        EntryCodecTest.entries().stream().map(EntryCodec::encode),
                        Stream.of(Arrays.copyOf(snapshot, snapshot.length - Long.BYTES)))
                .toList();
    }

    @Override
    protected boolean read(byte[] input, Path folder) {
        CRC32C checksum = new CRC32C();
        checksum.update(input);
        return isEntry(input)
                || isSnapshot(ByteBuffer.allocate(input.length + Long.BYTES)
                        .put(input)
                        .putLong(checksum.getValue())
                        .array());
    }

    private static boolean isEntry(byte[] bytes) {
        try {
            assertThat(EntryCodec.encode(EntryCodec.decode(bytes, new SharedGrantees())))
                    .isEqualTo(bytes);
            return true;
        } catch (IOException declared) {
            return false;
        }
    }

    private static boolean isSnapshot(byte[] bytes) {
        try {
            assertThat(bytes).startsWith(written(SnapshotCodec.read(new ByteArrayInputStream(bytes), 0)));
            return true;
        } catch (IOException declared) {
            return false;
        }
    }

    private static byte[] written(Replica.Copy copy) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SnapshotCodec.write(copy, bytes);
        return bytes.toByteArray();
    }
}
