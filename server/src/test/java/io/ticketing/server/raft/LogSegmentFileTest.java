package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.server.endtoend.LogLines;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests log segments with the entries 7 to 9 in Ratis' format, both intact and damaged. */
class LogSegmentFileTest {
    private static final String OPEN = "log_inprogress_7";
    private static final String CLOSED = "log_7-9";

    @TempDir
    private Path directory;

    private final LogLines log = new LogLines();
    private final byte[] header = new byte[SegmentedRaftLogFormat.getHeaderLength()];
    private final byte[] first = frame(20);
    private final byte[] second = frame(300);
    private final byte[] third = frame(40);
    private final byte[] whole;

    LogSegmentFileTest() throws IOException {
        SegmentedRaftLogFormat.getHeaderBytebuffer().get(header);
        whole = joined(header, first, second, third);
    }

    /** Encodes an entry of this many non-zero bytes. */
    private static byte[] frame(int length) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        if (length > 0x7F) {
            out.write((length & 0x7F) | 0x80);
            out.write(length >>> 7);
        } else {
            out.write(length);
        }
        out.write(8);
        for (int i = 1; i < length; i++) {
            out.write(i % 250 + 1);
        }
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.toByteArray());
        out.writeInt((int) checksum.getValue());
        return bytes.toByteArray();
    }

    private static byte[] joined(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    @AfterEach
    void stopListening() {
        log.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {OPEN, CLOSED})
    void anIntactFileEndsAtItsLastEntryAndIsNotModified(String name) throws IOException {
        for (byte[] bytes : new byte[][] {whole, joined(whole, new byte[5_000])}) {
            LogSegmentFile file = write(name, bytes);
            assertThat(file.check(-1)).isEqualTo(9);
            assertThat(file.path()).hasBinaryContent(bytes);
        }
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void aFileThatWasJustBegunHasNoEntries() throws IOException {
        assertThat(write(OPEN, new byte[0]).check(-1)).isEqualTo(6);
        assertThat(write(OPEN, Arrays.copyOf(header, 3)).check(-1)).isEqualTo(6);
        assertThat(write(OPEN, header).check(-1)).isEqualTo(6);
        assertThat(write(OPEN, joined(header, new byte[100])).check(-1)).isEqualTo(6);
    }

    @Test
    void aPartlyWrittenLastEntryIsTruncatedAtAnyLength() throws IOException {
        byte[] kept = joined(header, first, second);
        for (int written = 1; written < third.length; written++) {
            byte[] torn = joined(kept, Arrays.copyOf(third, written));
            for (byte[] bytes : new byte[][] {torn, joined(torn, new byte[3_000])}) {
                LogSegmentFile file = write(OPEN, bytes);
                assertThat(file.check(-1)).isEqualTo(8);
                assertThat(file.path()).hasBinaryContent(kept);
            }
        }
        assertThat(log.lines()).hasSize(2 * (third.length - 1)).allMatch(line -> line.contains(OPEN + " ended in"));
    }

    @Test
    void anEntryThatWasCommittedIsNotTakenForATornWrite() throws IOException {
        byte[] cut = Arrays.copyOf(whole, whole.length - 3);
        LogSegmentFile file = write(OPEN, cut);

        assertThatThrownBy(() -> file.check(9)).isInstanceOf(CorruptDataException.class);
        assertThat(file.path()).hasBinaryContent(cut);
        assertThat(file.check(8)).isEqualTo(8);
    }

    @ParameterizedTest
    @ValueSource(strings = {OPEN, CLOSED})
    void aCorruptByteInTheMiddleIsAlwaysDetected(String name) throws IOException {
        for (int at = 0; at < header.length + first.length + second.length; at++) {
            for (byte[] bytes : new byte[][] {whole.clone(), joined(whole, new byte[3_000])}) {
                bytes[at] ^= 0x55;
                isRefused(write(name, bytes));
            }
        }
    }

    @Test
    void aCorruptByteInTheLastEntryIsNotTakenForATornWrite() throws IOException {
        for (int at = whole.length - third.length + 1; at < whole.length; at++) {
            byte[] bytes = whole.clone();
            bytes[at] ^= 0x10;
            isRefused(write(OPEN, bytes));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aLastEntryWithOnlyItsLaterSectorsWrittenIsTruncated(int lostSector) throws IOException {
        byte[] kept = joined(header, first, second);
        byte[] bytes = joined(kept, frame(1_500), new byte[3_000]);
        Arrays.fill(bytes, Math.max(kept.length, 512 * lostSector), 512 * (lostSector + 1), (byte) 0);

        LogSegmentFile file = write(OPEN, bytes);

        assertThat(file.check(-1)).isEqualTo(8);
        assertThat(file.path()).hasBinaryContent(kept);
    }

    @Test
    void entriesAfterALostPageAreNotTruncated() throws IOException {
        isRefused(write(OPEN, joined(header, first, new byte[second.length], third)));
    }

    @Test
    void aClosedSegmentIsNeverTruncated() throws IOException {
        isRefused(write(CLOSED, Arrays.copyOf(whole, whole.length - 3)));
        isRefused(write(CLOSED, joined(header, first, second)));
        isRefused(write(CLOSED, new byte[0]));
    }

    @Test
    void otherFileNamesAreNotSegments() {
        assertThat(LogSegmentFile.of(Path.of("raft-meta"))).isEmpty();
        assertThat(LogSegmentFile.of(Path.of("log_7-9.corrupt"))).isEmpty();
    }

    private static void isRefused(LogSegmentFile file) throws IOException {
        byte[] before = Files.readAllBytes(file.path());
        assertThatThrownBy(() -> file.check(-1))
                .isInstanceOf(CorruptDataException.class)
                .hasMessageStartingWith(file.path() + " is damaged: ");
        assertThat(file.path()).hasBinaryContent(before);
    }

    private LogSegmentFile write(String name, byte[] bytes) throws IOException {
        return LogSegmentFile.of(Files.write(directory.resolve(name), bytes)).orElseThrow();
    }
}
