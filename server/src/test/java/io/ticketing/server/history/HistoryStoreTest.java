package io.ticketing.server.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.ReadHistory;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.SignalBlock;
import io.ticketing.recording.SignalEntry;
import io.ticketing.server.endtoend.LogLines;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryStoreTest {
    private static final long SECOND = 1_000_000_000L;
    private static final HostPort NODE = new HostPort("db7", 5325);
    private static final ReadHistory ALL =
            ReadHistory.newBuilder().setReachMillis(-1).setMaxBytes(-1).build();

    @TempDir
    private Path folder;

    private final List<HistoryStore> opened = new ArrayList<>();
    private long now;
    private long wallMillis = 1_764_590_400_000L;
    /** The free disk space before the history has written anything. */
    private long freeBytes = Long.MAX_VALUE;

    private boolean isFreeSpaceStuck;
    private Optional<Path> dataDirectory = Optional.empty();

    @AfterEach
    void close() {
        opened.forEach(HistoryStore::close);
    }

    private HistoryStore history(long memoryBytes, long diskBytes, int minutes) {
        opened.add(new HistoryStore(
                new HistoryLimits(
                        memoryBytes, Optional.of(folder), diskBytes, Duration.ofMinutes(minutes), 1, dataDirectory),
                _ -> isFreeSpaceStuck ? HistoryDirectory.RESERVE_BYTES : freeBytes - bytesOnDisk()));
        return opened.getLast();
    }

    /** Adds about 70 bytes of history for each second. */
    private HistoryStore run(HistoryStore history, int seconds) throws IOException {
        for (int i = 0; i < seconds; i++) {
            now += SECOND;
            wallMillis += 1_000;
            history.add(SignalBlock.of(
                    history.isSegmentDue(now), wallMillis, List.of(new SignalEntry(now, NODE, new Signal.Heard()))));
        }
        return history;
    }

    private List<ByteString> segments(HistoryStore history) {
        return history.select(ALL, now).entrySet().stream()
                .map(segment ->
                        history.read(segment.getKey(), 0, segment.getValue().intValue()))
                .toList();
    }

    private long bytes(HistoryStore history) {
        return ByteString.copyFrom(segments(history)).size();
    }

    private long bytesOnDisk() {
        File[] files = folder.toFile().listFiles();
        return files == null ? 0 : Stream.of(files).mapToLong(File::length).sum();
    }

    @Test
    void withAFullDiskMemoryKeepsTheNewestUpToItsLimit() throws IOException {
        freeBytes = HistoryDirectory.RESERVE_BYTES;
        HistoryStore history = run(history(8_000, 80_000, 60), 500);

        assertThat(bytes(history)).isBetween(6_500L, 8_000L);
        assertThat(history.startNanos().orElseThrow()).isGreaterThan(350 * SECOND);
        assertThat(bytesOnDisk()).isZero();
    }

    @Test
    void theDiskKeepsMoreUpToItsLimitAndOtherFilesStay() throws IOException {
        Path other = Files.createFile(folder.resolve("history-monday.rec"));
        HistoryStore history = run(history(8_000, 16_000, 60), 500);

        assertThat(bytes(history)).isBetween(14_500L, 16_000L).isEqualTo(bytesOnDisk());
        assertThat(other).exists();
    }

    @Test
    void aDiskSmallerThanTheLimitKeepsTheNewest() throws IOException {
        freeBytes = HistoryDirectory.RESERVE_BYTES + 16_000;
        HistoryStore history = run(history(8_000, 80_000, 60), 1_000);

        assertThat(bytes(history)).isBetween(14_500L, 16_000L).isEqualTo(bytesOnDisk());
    }

    @Test
    void filesStayWhereEvenAllOfThemWouldNotMakeRoom() throws IOException {
        HistoryStore history = run(history(8_000, 80_000, 60), 200);
        long before = bytesOnDisk();
        freeBytes = HistoryDirectory.RESERVE_BYTES - 1;

        run(history, 100);

        assertThat(bytesOnDisk()).isEqualTo(before);
    }

    @Test
    void aLogGetsTheSpaceEvenIfThatIsNotEnough() throws IOException {
        dataDirectory = Optional.of(folder);
        HistoryStore history = run(history(8_000, 80_000, 60), 200);
        long before = bytesOnDisk();
        freeBytes = before;

        run(history, 1);

        assertThat(before).isGreaterThan(10_000);
        assertThat(bytesOnDisk()).isLessThan(2_000);
    }

    @Test
    void aLogOnAnotherDiskGetsNoSpaceThatWouldNotBeEnough() throws IOException {
        Path otherDisk = Path.of("/proc");
        assumeTrue(Files.isDirectory(otherDisk), "This needs /proc as a second file system.");
        dataDirectory = Optional.of(otherDisk);
        HistoryStore history = run(history(8_000, 80_000, 60), 200);
        long before = bytesOnDisk();
        freeBytes = before;

        run(history, 1);

        assertThat(bytesOnDisk()).isEqualTo(before).isGreaterThan(10_000);
    }

    @Test
    void aDataDirectoryThatHasVanishedIsNotMadeAnew() throws IOException {
        dataDirectory = Optional.of(folder);
        Files.delete(folder);

        run(history(8_000, 80_000, 60), 20);

        assertThat(folder).doesNotExist();
    }

    @Test
    void filesStayWhereDeletingOneHasFreedNothing() throws IOException {
        HistoryStore history = run(history(8_000, 80_000, 60), 200);
        long before = bytesOnDisk();
        isFreeSpaceStuck = true;

        run(history, 200);

        assertThat(bytesOnDisk()).isBetween(before - 2_000, before - 1);
    }

    @Test
    void filesDatedInTheFutureAreDeletedFirst() throws IOException {
        run(history(8_000, 16_000, 60), 500).close();
        wallMillis -= Duration.ofDays(365).toMillis();

        assertThat(bytes(run(history(8_000, 16_000, 60), 500))).isBetween(14_500L, 16_000L);
    }

    @Test
    void nothingOlderThanTheAgeIsKept() throws IOException {
        HistoryStore history = run(history(80_000, 80_000, 1), 200);

        assertThat(now - history.startNanos().orElseThrow()).isBetween(50 * SECOND, 60 * SECOND);
        assertThat(bytesOnDisk()).isEqualTo(bytes(history));
    }

    @Test
    void whatAFullDiskMissedIsWrittenLaterAndOutlastsARestart() throws IOException {
        HistoryStore first = run(history(8_000, 80_000, 60), 20);
        freeBytes = 0;
        run(first, 40);
        freeBytes = Long.MAX_VALUE;
        List<ByteString> before = segments(run(first, 20));
        first.close();
        now = 0;

        HistoryStore second = run(history(8_000, 80_000, 60), 1);

        assertThat(segments(second).subList(0, before.size())).isEqualTo(before);
        assertThat(second.startNanos()).hasValue(-79 * SECOND);
    }

    @ParameterizedTest
    @ValueSource(ints = {-365, 365})
    void aWrongClockAtTheStartCostsNothingOnceItIsCorrected(int days) throws IOException {
        HistoryStore first = run(history(80_000, 80_000, 8), 100);
        long before = bytes(first);
        first.close();
        now = 0;
        wallMillis += Duration.ofDays(days).toMillis();
        HistoryStore second = run(history(80_000, 80_000, 8), 100);
        assertThat(second.startNanos()).hasValue(SECOND);

        wallMillis -= Duration.ofDays(days).toMillis();

        assertThat(run(second, 1).startNanos()).hasValue(-99 * SECOND);
        second.close();
        now = 0;
        HistoryStore third = run(history(80_000, 80_000, 8), 1);
        assertThat(third.select(ALL, now))
                .containsOnlyKeys(-200 * SECOND, -140 * SECOND, -100 * SECOND, -40 * SECOND, SECOND);
        assertThat(bytes(third)).isGreaterThan(2 * before).isEqualTo(bytesOnDisk());
    }

    @Test
    void aClockThatWasAheadBeforeTheRestartTooHidesNothingWhenItIsSetBack() throws IOException {
        run(history(80_000, 80_000, 8), 100).close();
        now = 0;
        HistoryStore second = run(history(80_000, 80_000, 8), 10);

        wallMillis -= Duration.ofHours(1).toMillis();

        assertThat(run(second, 1).startNanos()).hasValue(-99 * SECOND);
        assertThat(bytes(second)).isEqualTo(bytesOnDisk());
    }

    @Test
    void theFilesFromBeforeALongStopAreNotSentAndAreDeletedWithinTheAge() throws IOException {
        run(history(80_000, 80_000, 1), 50).close();
        now = 0;
        wallMillis += Duration.ofDays(3).toMillis();

        HistoryStore second = run(history(80_000, 80_000, 1), 1);

        assertThat(second.startNanos()).hasValue(SECOND);
        assertThat(bytes(run(second, 61))).isEqualTo(bytesOnDisk());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void filesThatAreDeletedOrEmptiedAreReportedAndWrittenAgainFromMemory(boolean deletes) throws IOException {
        HistoryStore history = run(history(8_000, 80_000, 60), 300);

        try (LogLines log = new LogLines()) {
            for (File file : folder.toFile().listFiles()) {
                if (deletes) {
                    Files.delete(file.toPath());
                } else if (file.length() > 0) {
                    Files.write(file.toPath(), new byte[0]);
                }
            }
            run(history, 11);

            assertThat(log.lines()).singleElement().asString().contains("were deleted, moved or emptied");
        }
        assertThat(history.startNanos().orElseThrow()).isGreaterThan(150 * SECOND);
        assertThat(bytes(history)).isGreaterThan(6_500).isEqualTo(bytesOnDisk());
        assertThat(HistoryDirectory.problemOf(folder).orElseThrow()).contains("another server uses it");
    }

    @Test
    void aSecondServerLeavesTheDirectoryToTheFirst() throws IOException {
        HistoryStore first = run(history(8_000, 80_000, 60), 20);
        HistoryStore second = run(history(8_000, 80_000, 60), 20);

        assertThat(bytesOnDisk()).isEqualTo(bytes(first));
        assertThat(second.startNanos()).hasValue(21 * SECOND);
    }

    @Test
    void aRequestGetsItsSegmentAndNeighboursWithinTheTimeAndSizeLimits() throws IOException {
        HistoryStore history = run(history(80_000, 80_000, 8), 400);
        ReadHistory.Builder at150 = ALL.toBuilder().setAgeMillis(250_000).setReachMillis(60_000);

        assertThat(history.select(at150.build(), now)).containsOnlyKeys(61 * SECOND, 121 * SECOND, 181 * SECOND);
        assertThat(history.select(at150.setMaxBytes(1).build(), now)).containsOnlyKeys(121 * SECOND);
    }

    @Test
    void keysThatDoNotFitAreNotTriedAgainAndAgain() throws IOException {
        HistoryStore history = run(history(100, 80_000, 60), 5);

        assertThat(history.startNanos()).isEmpty();
        assertThat(history.isSegmentDue(now)).isFalse();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Files have no POSIX permissions there.")
    void otherUsersCannotReadTheFilesInADirectoryThatIsOpenToThem() throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        run(history(8_000, 80_000, 60), 2);

        assertThat(Files.getPosixFilePermissions(folder.resolve("history-20251201T120001.000Z.rec")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aCheckFindsThatAnotherServerUsesTheDirectory() throws IOException {
        HistoryStore running = run(history(8_000, 80_000, 60), 1);
        assertThat(HistoryDirectory.problemOf(folder).orElseThrow()).contains("another server uses it");
        running.close();
        assertThat(HistoryDirectory.problemOf(folder)).isEmpty();
    }
}
