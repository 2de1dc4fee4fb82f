package io.ticketing.server.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.ReadHistory;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.RecordingHeader;
import io.ticketing.recording.SignalBlock;
import io.ticketing.recording.SignalEntry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what an observer of version 0.1.0 gets of a segment that an earlier server process left on disk. */
class SegmentReaderTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long START_MILLIS =
            Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();

    @TempDir
    private Path folder;

    @Test
    void aSegmentInFormat2IsConverted() throws IOException {
        assertThat(sent(segment(RecordingFormat.V2, 3))).isEqualTo(segment(RecordingFormat.V1, 3));
    }

    @Test
    void aSegmentInFormat1IsSentAsItIs() throws IOException {
        assertThat(sent(segment(RecordingFormat.V1, 3))).isEqualTo(segment(RecordingFormat.V1, 3));
    }

    @Test
    void aDamagedBlockEndsTheSegment() throws IOException {
        byte[] stored = segment(RecordingFormat.V2, 3);
        stored[segment(RecordingFormat.V2, 2).length - 1] ^= 1;

        assertThat(sent(stored)).isEqualTo(segment(RecordingFormat.V1, 1));
    }

    @Test
    void aSegmentThatIsCutOffAnywhereGivesItsWholeBlocks() throws IOException {
        byte[] stored = segment(RecordingFormat.V2, 2);
        for (int length = segment(RecordingFormat.V2, 1).length; length < stored.length; length++) {
            assertThat(sent(Arrays.copyOf(stored, length))).isEqualTo(segment(RecordingFormat.V1, 1));
        }
    }

    @Test
    void aDamagedHeaderDoesNotGetANewChecksum() throws IOException {
        byte[] stored = segment(RecordingFormat.V2, 1);
        stored[RecordingHeader.BYTES - 6] ^= 1;

        assertThat(sent(stored)).isEqualTo(stored);
    }

    private static SignalBlock block(int second) {
        return SignalBlock.of(
                second == 0,
                START_MILLIS + second * 1_000L,
                List.of(new SignalEntry(second * SECOND, HostPort.DEFAULT, new Signal.Heard())));
    }

    private static byte[] segment(RecordingFormat format, int blocks) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(format.encode(new RecordingHeader(0, START_MILLIS)));
        for (int second = 0; second < blocks; second++) {
            bytes.write(format.encode(block(second)));
        }
        return bytes.toByteArray();
    }

    private byte[] sent(byte[] stored) throws IOException {
        Files.write(folder.resolve("history-20260101T000000.000Z.rec"), stored);
        HistoryLimits limits =
                new HistoryLimits(1 << 20, Optional.of(folder), 1 << 20, Duration.ofHours(1), 1, Optional.empty());
        try (HistoryStore history = new HistoryStore(limits, _ -> Long.MAX_VALUE / 2)) {
            history.add(block(60));
            var segment = history.select(ReadHistory.getDefaultInstance(), 60 * SECOND)
                    .firstEntry();
            SegmentReader reader = new SegmentReader(history, segment.getKey(), segment.getValue(), 0);
            ByteString all = ByteString.EMPTY;
            for (ByteString piece = reader.next(7); !piece.isEmpty(); piece = reader.next(7)) {
                all = all.concat(piece);
            }
            return all.toByteArray();
        }
    }
}
