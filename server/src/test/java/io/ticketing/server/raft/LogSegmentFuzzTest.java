package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.testing.FuzzTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/**
 * Checks that validating a log segment either keeps every complete entry, or reports damage and leaves the file
 * unchanged. Each line of the input becomes an entry with a length and a checksum, and the rest of the input is
 * appended as it is.
 */
class LogSegmentFuzzTest extends FuzzTarget {
    @Override
    protected List<byte[]> examples() {
        return utf8("\b\1\n\b\2\n\0\0\0", "\b\1\n\7\b\2");
    }

    @Override
    protected boolean read(byte[] input, Path folder) throws IOException {
        String[] lines = new String(input, StandardCharsets.ISO_8859_1).split("\n", -1);
        ByteBuffer file = ByteBuffer.allocate(16 + 8 * input.length).put(SegmentedRaftLogFormat.getHeaderBytebuffer());
        int entries = lines.length - 1;
        for (int i = 0; i < entries; i++) {
            putEntry(lines[i].getBytes(StandardCharsets.ISO_8859_1), file);
        }
        byte[] whole = Arrays.copyOf(file.array(), file.position());
        file.put(lines[entries].getBytes(StandardCharsets.ISO_8859_1));
        byte[] written = Arrays.copyOf(file.array(), file.position());
        LogSegmentFile segment = LogSegmentFile.of(Files.write(folder.resolve("log_inprogress_1"), written))
                .orElseThrow();
        long last;
        try {
            last = segment.check(-1);
        } catch (CorruptDataException declared) {
            assertThat(Files.readAllBytes(segment.path())).isEqualTo(written).isNotEqualTo(whole);
            return false;
        }
        assertThat(last).isGreaterThanOrEqualTo(entries).isEqualTo(segment.check(-1));
        assertThat(Files.readAllBytes(segment.path())).startsWith(whole);
        return true;
    }

    private static void putEntry(byte[] entry, ByteBuffer file) throws IOException {
        int start = file.position();
        CodedOutputStream out = CodedOutputStream.newInstance(file);
        out.writeByteArrayNoTag(entry);
        out.flush();
        CRC32C checksum = new CRC32C();
        checksum.update(file.slice(start, file.position() - start));
        file.putInt((int) checksum.getValue());
    }
}
