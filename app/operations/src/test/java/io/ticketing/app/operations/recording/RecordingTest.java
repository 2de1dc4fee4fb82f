package io.ticketing.app.operations.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.app.operations.recording.replay.StoreSeeker;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.recording.RecordingHeader;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RecordingTest {
    private static final HostPort NODE = new HostPort("10.0.0.1", 5325);
    private static final long SECOND = Observed.SECOND;
    private static final long LIMIT = 1_000_000;

    @TempDir
    private Path folder = Path.of("");

    private Path file = Path.of("");
    private long nowNanos = 7 * SECOND;
    private long wallMillis = 1_764_590_400_000L;

    @BeforeEach
    void chooseFile() {
        file = folder.resolve("a.rec");
    }

    @Test
    void everySignalIsReadAsItWasWritten() throws IOException {
        ReportedKey queued = Observed.held("b", 2, 9 * SECOND, List.of(Observed.waiter(-1, SECOND)));
        List<Signal> signals = List.of(
                new Signal.Connecting(NODE, 3),
                new Signal.Connected(
                        NODE,
                        Welcome.newBuilder()
                                .setServerId("s")
                                .setHeartbeatMillis(500)
                                .build()),
                new Signal.Snapshot(List.of(Observed.held("a", -5, SECOND), queued), 2, 4),
                new Signal.Delta(List.of(Observed.expired(queued)), List.of(Key.of("a")), 1, 9, 5),
                new Signal.Events(List.of(Observed.granted(1, "a", 8)), 3),
                new Signal.Figures(NodeFigures.newBuilder().setTerm(4).build(), 6),
                new Signal.RoundTrip(11, -12),
                new Signal.Silent(13),
                new Signal.Heard(),
                new Signal.Lost(NODE, Problem.verbatim("gone"), 14),
                new Signal.Refused(NODE, Problem.verbatim("token")));
        try (Recorder recorder = recorder(LIMIT)) {
            for (Signal signal : signals) {
                recorder.accept(NODE, signal);
            }
        }

        assertThat(signals()).isEqualTo(signals);
    }

    @Test
    void anExistingFileIsNotOverwritten() throws IOException {
        Files.writeString(file, "mine");

        assertThatThrownBy(() -> recorder(LIMIT)).isInstanceOf(FileAlreadyExistsException.class);
        assertThat(file).hasContent("mine");
    }

    @Test
    void aTruncatedFileYieldsItsCompleteBlocksAndAWarning() throws IOException {
        List<Long> ends = recordSeconds(4);
        byte[] whole = Files.readAllBytes(file);
        for (int length = RecordingHeader.BYTES; length <= whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            long cut = length;
            long sound = ends.stream()
                    .filter(end -> end > RecordingHeader.BYTES && end <= cut)
                    .count();

            assertThat(signals()).as("cut at %s", length).hasSize((int) sound);
            assertThat(warnings().isEmpty()).isEqualTo(length == RecordingHeader.BYTES || ends.contains(cut));
        }
    }

    @Test
    void theTruncationWarningStatesWhereTheRecordingEnds() throws IOException {
        List<Long> ends = recordSeconds(12);
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), ends.get(3).intValue() + 9));

        assertThat(warnings()).singleElement().asString().contains("truncated after 3 s", "9 bytes", "is not known");
    }

    @Test
    void aFileWithATruncatedHeaderIsRejected() throws IOException {
        recordSeconds(1);
        byte[] whole = Files.readAllBytes(file);
        for (int length = 0; length < RecordingHeader.BYTES; length++) {
            Files.write(file, Arrays.copyOf(whole, length));

            assertThatThrownBy(this::signals)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("is not a recording");
        }
    }

    @Test
    void aDamagedByteLosesOnlyItsOwnBlock() throws IOException {
        recordSeconds(4);
        byte[] whole = Files.readAllBytes(file);
        for (int at = RecordingHeader.BYTES; at < whole.length; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 0x40;
            Files.write(file, damaged);

            assertThat(signals()).as("damaged at %s", at).hasSize(3);
            assertThat(warnings()).isNotEmpty();
        }
    }

    @Test
    void anUnknownVersionAndAnUnrelatedFileAreRejected() throws IOException {
        recordSeconds(1);
        byte[] newer = Files.readAllBytes(file);
        newer[Long.BYTES + Integer.BYTES - 1] = 99;
        Files.write(file, newer);
        assertThatThrownBy(this::signals).hasMessageContaining("99").hasMessageContaining("up to 2");

        Files.writeString(file, "a".repeat(100));
        assertThatThrownBy(this::signals).hasMessageContaining("is not a recording");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege there")
    void aLinkedRecordingIsCreatedAndRotatedAtItsTarget() throws IOException {
        Files.createSymbolicLink(file, Path.of("big.rec"));
        try (Recorder recorder = recorder(2_000)) {
            for (int each = 0; each < 2_000; each++) {
                recorder.accept(NODE, new Signal.RoundTrip(each, each));
            }
        }

        assertThat(file).isSymbolicLink().isNotEmptyFile();
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("a.rec", "big.rec", "big.rec.1");
    }

    @Test
    void aFullFileIsRotatedAndTheNewOneStartsWithTheFullState() throws IOException {
        try (Recorder recorder = recorder(2_000)) {
            recorder.accept(NODE, snapshot("kept"));
            emitEverySecond(recorder, 30);
        }

        assertThat(folder.resolve("a.rec.1")).exists();
        assertThat(Files.size(file) + Files.size(folder.resolve("a.rec.1"))).isLessThan(3_000);
        try (Recording recording = Recording.open(file)) {
            assertThat(keysAt(recording, recording.endNanos())).containsExactly("kept");
        }
    }

    @Test
    void aLimitTooSmallForTheKeysStopsRotationAndSuggestsALargerOne() throws IOException {
        long needed;
        try (Recorder recorder = recorder(4_000)) {
            recorder.accept(NODE, keys(200));
            emitEverySecond(recorder, 20);
            needed = recorder.neededBytes().orElseThrow();
        }
        List<Signal> kept = new ArrayList<>(signals(folder.resolve("a.rec.1")));
        kept.addAll(signals());
        assertThat(kept).filteredOn(Signal.Events.class::isInstance).hasSize(20);

        file = folder.resolve("b.rec");
        try (Recorder recorder = recorder(needed)) {
            recorder.accept(NODE, keys(200));
            emitEverySecond(recorder, 60);
            assertThat(recorder.neededBytes()).isEmpty();
        }
    }

    @Test
    void manyKeysOfAQuietServerFillNoMoreThanAMebibyteAMinute() throws IOException {
        long mebibyte = 1024 * 1024;
        try (Recorder recorder = recorder(1_000 * mebibyte)) {
            recorder.accept(NODE, keys(30_000));
            emitEverySecond(recorder, 2);
            long before = recorder.bytes();
            emitEverySecond(recorder, 180);

            assertThat(recorder.bytes() - before).isBetween(2 * mebibyte, 3 * mebibyte + mebibyte / 10);
        }
    }

    /** Returns a snapshot of keys with random names, which compress poorly. */
    private static Signal keys(int count) {
        Random random = new Random(1);
        List<ReportedKey> keys = IntStream.range(0, count)
                .mapToObj(i -> Observed.held(Long.toHexString(random.nextLong()), i, i * SECOND))
                .toList();
        return new Signal.Snapshot(keys, keys.size(), 1);
    }

    private void emitEverySecond(Recorder recorder, int seconds) throws IOException {
        for (int i = 0; i < seconds; i++) {
            nowNanos += SECOND;
            recorder.accept(NODE, new Signal.Events(List.of(Observed.granted(i, "k", i)), 0));
        }
    }

    @Test
    void seekingReturnsTheKeysAtThatTime() throws IOException {
        try (Recorder recorder = recorder(LIMIT)) {
            recorder.accept(NODE, snapshot("first"));
            for (int i = 0; i < 100; i++) {
                nowNanos += SECOND;
                recorder.accept(NODE, new Signal.Heard());
            }
            recorder.accept(NODE, snapshot("second"));
        }
        try (Recording recording = Recording.open(file)) {
            assertThat(keysAt(recording, recording.startNanos() + 1)).containsExactly("first");
            assertThat(keysAt(recording, recording.endNanos() - 1)).containsExactly("first");
            assertThat(keysAt(recording, recording.endNanos())).containsExactly("second");
            assertThat(keysAt(recording, recording.startNanos() - 1)).isEmpty();
        }
    }

    @Test
    void pendingEntriesAreWrittenOnceTheDiskHasSpace() throws IOException {
        FailingDisk disk = new FailingDisk();
        Recorder recorder = new Recorder(file, LIMIT, () -> nowNanos, () -> Instant.ofEpochMilli(wallMillis), disk);
        recordOneSecond(recorder, "a");
        disk.isFull = true;

        assertThatThrownBy(() -> recordOneSecond(recorder, "b")).hasMessageContaining("No space");
        assertThat(signals()).containsExactly(snapshot("a"));
        assertThatThrownBy(recorder::tick).hasMessageContaining("No space");
        disk.isFull = false;
        recorder.tick();
        assertThat(signals()).containsExactly(snapshot("a"), snapshot("b"));
    }

    /**
     * This is the worst moment for a full disk: the old file is closed, and the new file cannot even hold its header.
     */
    @Test
    void aFullDiskDuringRotationLosesNeitherFile() throws IOException {
        FailingDisk disk = new FailingDisk();
        Recorder recorder = new Recorder(file, 400, () -> nowNanos, () -> Instant.ofEpochMilli(wallMillis), disk);
        recordOneSecond(recorder, "a");
        disk.fullFor = path -> !Files.exists(folder.resolve("a.rec.1")) ? false : path.equals(file);

        assertThatThrownBy(() -> recordOneSecond(recorder, "b")).hasMessageContaining("No space");
        assertThat(file).doesNotExist();
        disk.fullFor = _ -> false;
        recordOneSecond(recorder, "c");
        recorder.close();
        try (Recording recording = Recording.open(file)) {
            assertThat(keysAt(recording, recording.endNanos())).containsExactly("c");
        }
        try (Recording recording = Recording.open(folder.resolve("a.rec.1"))) {
            assertThat(keysAt(recording, recording.endNanos())).containsExactly("b");
        }
    }

    enum Accident {
        DELETED,
        FOLDER_MOVED,
        ROTATED,
        EMPTIED
    }

    @ParameterizedTest
    @EnumSource
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows does not let anybody move the folder of an open file.")
    void aFileThatIsGoneIsReportedAndBeginsAgainWithAllKeys(Accident accident) throws IOException {
        file = Files.createDirectory(folder.resolve("monday")).resolve("a.rec");
        try (Recorder recorder = recorder(LIMIT)) {
            recordOneSecond(recorder, "a");
            assertThat(recorder.loss()).isEmpty();
            switch (accident) {
                case DELETED -> Files.delete(file);
                case FOLDER_MOVED -> Files.move(file.getParent(), folder.resolve("aside"));
                case ROTATED -> {
                    Files.move(file, folder.resolve("aside"));
                    Files.createFile(file);
                }
                case EMPTIED -> Files.write(file, new byte[0]);
            }
            recordOneSecond(recorder, "b");

            assertThat(recorder.loss()).get().asString().contains(file + " was deleted, moved or emptied");
            assertThat(recorder.bytes()).isEqualTo(Files.size(file));
        }
        try (Recording recording = Recording.open(file)) {
            assertThat(recording.defects()).isEmpty();
            assertThat(keysAt(recording, recording.endNanos())).containsExactly("b");
        }
    }

    @Test
    void aLossJustBeforeTheEndIsReportedAndAnotherFileIsNotOverwritten() throws IOException {
        Recorder recorder = recorder(LIMIT);
        recordOneSecond(recorder, "a");
        Files.move(file, folder.resolve("aside"));
        Files.writeString(file, "notes");

        assertThatThrownBy(recorder::close).hasMessageContaining("another file has taken its place");
        assertThat(file).hasContent("notes");
    }

    private void recordOneSecond(Recorder recorder, String key) throws IOException {
        recorder.accept(NODE, snapshot(key));
        nowNanos += SECOND;
        recorder.tick();
    }

    @Test
    void readingFailsIfTheOpenFileHasChanged() throws IOException {
        recordSeconds(3);
        try (Recording recording = Recording.open(file)) {
            byte[] other = Files.readAllBytes(file);
            other[other.length - 1] ^= 1;
            Files.write(file, other);

            assertThatThrownBy(() -> recording.forEach(_ -> {})).hasMessageContaining("has changed since");
            Files.write(file, Arrays.copyOf(other, RecordingHeader.BYTES));
            assertThatThrownBy(() -> recording.forEach(_ -> {})).hasMessageContaining("shorter");
        }
    }

    /** The damaged blocks may have changed any key. */
    @Test
    void afterDamageTheNextFullStateBlockIsRead() throws IOException {
        List<Long> ends = recordSeconds(40);
        byte[] damaged = Files.readAllBytes(file);
        damaged[ends.get(5).intValue() - 1] ^= 1;
        Files.write(file, damaged);
        List<Signal> signals = signals();

        assertThat(signals).hasSize(40);
        assertThat(signals.get(29)).isEqualTo(signals.get(28));
    }

    @Test
    void aClockJumpIsReportedAndDoesNotShiftTimes() throws IOException {
        try (Recorder recorder = recorder(LIMIT)) {
            recorder.accept(NODE, new Signal.Heard());
            nowNanos += SECOND;
            wallMillis += 3_601_000;
            recorder.tick();
        }

        assertThat(warnings()).singleElement().asString().contains("changed by 1 h");
        try (Recording recording = Recording.open(file)) {
            assertThat(recording.wallMillis(recording.endNanos())).isEqualTo(1_764_590_400_000L);
        }
    }

    /** A block is written late if the machine was busy or the disk was full. */
    @Test
    void aLateWriteIsNotMistakenForAClockJump() throws IOException {
        try (Recorder recorder = recorder(LIMIT)) {
            recorder.accept(NODE, new Signal.Heard());
            nowNanos += 30 * SECOND;
            wallMillis += 30_000;
            recorder.tick();
        }

        assertThat(warnings()).isEmpty();
    }

    private static Signal snapshot(String key) {
        return new Signal.Snapshot(List.of(Observed.held(key, 1, SECOND)), 1, 1);
    }

    private static List<String> keysAt(Recording recording, long nanos) {
        return new StoreSeeker(recording, 0)
                .keysAt(nanos).values().stream().map(key -> key.key().text()).toList();
    }

    /** Records one block per second, and returns the offset at which each block ends. */
    private List<Long> recordSeconds(int seconds) throws IOException {
        List<Long> ends = new ArrayList<>();
        try (Recorder recorder = recorder(LIMIT)) {
            for (int i = 1; i <= seconds; i++) {
                recorder.accept(NODE, snapshot("key" + i));
                nowNanos += SECOND;
                wallMillis += 1_000;
                recorder.tick();
                ends.add(Files.size(file));
            }
        }
        return ends;
    }

    private Recorder recorder(long limitBytes) throws IOException {
        return Recorder.create(file, limitBytes, () -> nowNanos, () -> Instant.ofEpochMilli(wallMillis));
    }

    private List<Signal> signals() throws IOException {
        return signals(file);
    }

    private static List<Signal> signals(Path of) throws IOException {
        List<Signal> signals = new ArrayList<>();
        try (Recording recording = Recording.open(of)) {
            recording.forEach(entry -> signals.add(entry.signal()));
        }
        return signals;
    }

    private List<String> warnings() throws IOException {
        try (Recording recording = Recording.open(file)) {
            return recording.defects().stream()
                    .map(defect -> defect.problem().toString())
                    .toList();
        }
    }
}
