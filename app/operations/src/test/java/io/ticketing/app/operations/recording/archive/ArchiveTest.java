package io.ticketing.app.operations.recording.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.state.Outage;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests writing events to the archive and searching them, in virtual time. */
class ArchiveTest {
    private static final HostPort NODE = new HostPort("10.0.0.1", 5325);
    private static final HostPort OTHER = new HostPort("10.0.0.2", 5325);
    private static final long SECOND = Observed.SECOND;
    private static final long LIMIT = 1_000_000;

    @TempDir
    private Path temporary = Path.of("");

    private ArchiveDirectory directory = new ArchiveDirectory(Path.of(""));
    private final List<String> problems = new ArrayList<>();
    private long nowNanos = 5 * SECOND;
    private boolean isDiskFull;
    private boolean hasBug;
    private long clockErrorMillis;

    @BeforeEach
    void begin() {
        directory = new ArchiveDirectory(temporary.resolve("events"));
    }

    private Instant wall() {
        return Instant.ofEpochMilli(1_764_590_400_000L + clockErrorMillis + nowNanos / 1_000_000);
    }

    private ArchiveWriter files(long limitBytes) {
        ArchiveWriter files = new ArchiveWriter(
                directory, () -> nowNanos, this::wall, this::start, problem -> problems.add(problem.toString()));
        files.limit(limitBytes);
        return files;
    }

    private Recorder start(Path path, long limitBytes) throws IOException {
        if (hasBug) {
            throw new IllegalStateException("made up");
        }
        if (isDiskFull) {
            Files.createFile(path);
            throw new IOException("No space left on device");
        }
        return Recorder.create(path, limitBytes, () -> nowNanos, this::wall);
    }

    /**
     * Passes events with these sequence numbers to the writer, and then advances the clock by a second so that they are
     * written to the disk.
     */
    private void report(ArchiveWriter files, HostPort node, long... sequences) {
        List<ReportedEvent> events = LongStream.of(sequences)
                .mapToObj(sequence -> Observed.granted(sequence, "k" + sequence % 3, sequence))
                .toList();
        files.accept(node, new Signal.Events(events, 0));
        nowNanos += SECOND;
        files.tick();
    }

    private Archive.SearchResult find(Predicate<EventLine> wanted, int max) {
        return new ArchiveSearch(matching(wanted), max, () -> true).run(directory);
    }

    private static Archive.ArchiveQuery matching(Predicate<EventLine> wanted) {
        return new Archive.ArchiveQuery(HostPort::host, wanted, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    private List<EventLine> read(Predicate<EventLine> wanted) throws IOException {
        List<EventLine> lines = new ArrayList<>();
        new ArchiveReader(matching(wanted), lines::add, () -> {})
                .readAll(directory)
                .forEach(problem -> problems.add(problem.toString()));
        return lines;
    }

    /**
     * Returns the archive's lines as short strings: sequence numbers for events, and labels for the markers between
     * them.
     */
    private List<String> lineLabels() {
        return find(_ -> true, 1_000).lines().stream()
                .map(line -> switch (line) {
                    case EventLine.OfEvent(ReportedEvent event, var _) -> Long.toString(event.sequence());
                    case EventLine.Gap gap -> "gap of " + gap.missed();
                    case EventLine.Source source -> "from " + source.node();
                    case EventLine.ObservationStart _ -> "began";
                    case EventLine.OfOutage(Outage outage) -> outage.kind().name();
                })
                .toList();
    }

    @Test
    void eventsSurviveARestartAndEachSessionStartIsMarked() {
        ArchiveWriter first = files(LIMIT);
        report(first, NODE, 1, 2);
        report(first, NODE, 3);
        first.end();
        ArchiveWriter second = files(LIMIT);
        report(second, NODE, 40);
        second.end();

        assertThat(lineLabels()).containsExactly("began", "1", "2", "3", "began", "40");
    }

    @Test
    void anInternalErrorIsReportedOnceAndTheArchiveGoesOn() {
        ArchiveWriter files = files(1 << 20);
        HostPort node = HostPort.DEFAULT;
        hasBug = true;
        report(files, node, 1);
        report(files, node, 2);
        hasBug = false;
        nowNanos += 3_600 * SECOND;
        report(files, node, 3);
        files.end();

        assertThat(problems).hasSize(1);
        assertThat(find(EventLine.OfEvent.class::isInstance, 10).lines()).hasSize(1);
    }

    @Test
    void aSearchThatFailsSaysSo() {
        ArchiveWriter files = files(1 << 20);
        report(files, HostPort.DEFAULT, 1);
        files.end();

        Archive.SearchResult result = find(
                _ -> {
                    throw new IllegalStateException("made up");
                },
                10);

        assertThat(result.problems()).hasSize(1);
    }

    @Test
    void gapsNodeChangesAndRestartsGetMarkers() {
        ArchiveWriter files = files(LIMIT);
        report(files, NODE, 1, 2);
        report(files, NODE, 20);
        report(files, OTHER, 7);
        report(files, OTHER, 1);
        files.end();

        assertThat(lineLabels())
                .containsExactly("began", "1", "2", "gap of 17", "20", "from 10.0.0.2", "7", "began", "1");
    }

    @Test
    void readingForwardsAndSearchingBackwardsReturnTheSameLines() throws IOException {
        for (int start = 0; start < 3; start++) {
            ArchiveWriter files = files(20_000);
            for (long i = 1; i <= 30; i++) {
                report(files, i % 9 == 0 ? OTHER : NODE, i, i + i % 2);
            }
            files.end();
        }
        Files.writeString(directory.path().resolve("events-20200101-000000-000-1.rec"), "x".repeat(100));

        assertThat(read(_ -> true))
                .hasSizeGreaterThan(100)
                .isEqualTo(find(_ -> true, 10_000).lines());
        Predicate<EventLine> gaps = EventLine.Gap.class::isInstance;
        assertThat(read(gaps)).isEqualTo(find(gaps, 10_000).lines());
    }

    @Test
    void aSearchReturnsTheNewestMatchesUpToTheLimit() {
        ArchiveWriter files = files(LIMIT);
        for (long i = 1; i <= 50; i++) {
            report(files, NODE, i);
        }
        files.end();
        Predicate<EventLine> ofAKey = line -> line instanceof EventLine.OfEvent(ReportedEvent event, var _)
                && event.keys().getFirst().text().equals("k1");

        Archive.SearchResult result = find(ofAKey, 2);
        assertThat(result.hasMore()).isTrue();
        assertThat(result.lines())
                .containsExactly(
                        new EventLine.OfEvent(Observed.granted(46, "k1", 46), "10.0.0.1"),
                        new EventLine.OfEvent(Observed.granted(49, "k1", 49), "10.0.0.1"));
        assertThat(find(ofAKey, 100).hasMore()).isFalse();
    }

    @Test
    void aTruncatedFileLosesOnlyItsLastBlock() throws IOException {
        ArchiveWriter files = files(LIMIT);
        report(files, NODE, 1);
        report(files, NODE, 2);
        report(files, NODE, 3);
        files.end();
        Path file = directory.newestFirst().getFirst();
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 3));
        ArchiveWriter later = files(LIMIT);
        report(later, NODE, 9);
        later.end();

        assertThat(lineLabels()).containsExactly("began", "1", "2", "began", "9");
    }

    @Test
    void anInvalidFileIsReportedAndTheOthersAreRead() throws IOException {
        ArchiveWriter files = files(LIMIT);
        report(files, NODE, 1);
        files.end();
        Files.writeString(directory.path().resolve("events-20200101-000000-000-1.rec"), "x".repeat(100));

        Archive.SearchResult result = find(_ -> true, 100);
        assertThat(result.lines()).hasSize(2);
        assertThat(result.problems()).singleElement().asString().contains("is not a recording");
        assertThat(read(_ -> true)).isEqualTo(result.lines());
        assertThat(problems)
                .isEqualTo(result.problems().stream().map(Object::toString).toList());
    }

    @Test
    void readingStopsAMinuteAfterTheTimeRange() throws IOException {
        for (int start = 0; start < 3; start++) {
            ArchiveWriter files = files(LIMIT);
            for (long i = 0; i < 300; i++) {
                // Each event's time in milliseconds equals its sequence number.
                report(files, NODE, 1_000 * (300L * start + i));
            }
            files.end();
        }
        long latestMillis = Observed.granted(100_000, "k", 1).wallMillis();
        List<EventLine> seen = new ArrayList<>();
        Archive.ArchiveQuery query = new Archive.ArchiveQuery(HostPort::host, seen::add, Long.MIN_VALUE, latestMillis);
        assertThat(new ArchiveReader(query, _ -> {}, () -> {}).readAll(directory))
                .isEmpty();

        assertThat(seen).hasSizeGreaterThan(100);
        assertThat(seen)
                .as("the first event beyond the range in each session")
                .filteredOn(line -> line instanceof EventLine.OfEvent && line.wallMillis() > latestMillis + 60_000)
                .hasSize(3);
    }

    @Test
    void readingCanBeCancelledWhileNothingMatches() {
        ArchiveWriter files = files(LIMIT);
        report(files, NODE, 1);
        report(files, NODE, 2);
        files.end();
        List<EventLine> seen = new ArrayList<>();
        Predicate<EventLine> nothing = line -> !seen.add(line);

        assertThatIOException()
                .isThrownBy(() -> new ArchiveReader(matching(nothing), _ -> {}, () -> {
                            if (!seen.isEmpty()) {
                                throw new IOException("enough");
                            }
                        })
                        .readAll(directory))
                .withMessage("enough");
        assertThat(seen).hasSize(2);
    }

    @Test
    void theFilesNeverTakeMoreThanTheLimitAndLoseTheOldest() throws IOException {
        long limit = 20_000;
        for (int start = 0; start < 6; start++) {
            ArchiveWriter files = files(limit);
            for (long i = 1; i <= 60; i++) {
                report(files, NODE, 100L * start + i);
                assertThat(directory.bytes()).isLessThanOrEqualTo(limit);
            }
            files.end();
        }

        assertThat(lineLabels()).last().isEqualTo("560");
        assertThat(lineLabels()).doesNotContain("1");
    }

    @Test
    void aFullDiskIsReportedOnceAndArchivingResumesWhenThereIsSpace() throws IOException {
        isDiskFull = true;
        ArchiveWriter files = files(LIMIT);
        report(files, NODE, 1);
        report(files, NODE, 2);
        assertThat(problems)
                .singleElement()
                .asString()
                .contains("No space left on device", directory.path().toString());
        assertThat(directory.newestFirst()).isEmpty();

        isDiskFull = false;
        nowNanos += 60 * SECOND;
        report(files, NODE, 8);
        files.end();
        assertThat(lineLabels()).containsExactly("began", "8");
        assertThat(problems).hasSize(1);
    }

    @Test
    void aDeletedFolderIsReportedAndArchivingGoesOn() throws IOException {
        ArchiveWriter files = files(LIMIT);
        report(files, NODE, 1);
        Files.delete(directory.newestFirst().getFirst());
        Files.delete(directory.path());
        report(files, NODE, 2);
        report(files, NODE, 3);
        files.end();

        assertThat(problems).singleElement().asString().contains("were deleted or moved");
        assertThat(lineLabels()).containsExactly("began", "3");
    }

    @Test
    void aSessionAfterTheConsolesClockWasSetBackIsStillTheNewestAndIsDeletedLast() throws IOException {
        Path earlier = Files.write(directory.newSessionFile(9_000), new byte[100]);
        Files.setLastModifiedTime(earlier, FileTime.fromMillis(10_000));
        Path later = Files.write(directory.newSessionFile(1_000), new byte[100]);
        Files.setLastModifiedTime(later, FileTime.fromMillis(2_000));

        assertThat(directory.newestFirst()).containsExactly(later, earlier);
        directory.shrink(100);
        assertThat(directory.newestFirst()).containsExactly(later);
    }

    @ParameterizedTest
    @ValueSource(ints = {-300_000, 86_400_000})
    void eventsAreFoundByTheirOwnTimesWhateverTheClocksDid(int consoleErrorMillis) throws IOException {
        long startMillis = Observed.granted(0, "k", 1).wallMillis();
        clockErrorMillis = startMillis - wall().toEpochMilli() + consoleErrorMillis;
        ArchiveWriter files = files(LIMIT);
        // Each event's time in milliseconds equals its sequence number, and the server's clock is set back twice.
        LongStream.range(0, 600).forEach(second -> report(files, NODE, 1_000 * second));
        report(files, NODE, 100_500);
        report(files, NODE, 1);
        files.end();
        Predicate<EventLine> inRange =
                line -> line instanceof EventLine.OfEvent && Math.abs(line.wallMillis() - startMillis - 100_500) <= 500;
        var query = new Archive.ArchiveQuery(HostPort::host, inRange, startMillis + 100_000, startMillis + 101_000);

        List<EventLine> exported = new ArrayList<>();
        new ArchiveReader(query, exported::add, () -> {}).readAll(directory);

        assertThat(exported)
                .hasSize(3)
                .isEqualTo(
                        new ArchiveSearch(query, 10, () -> true).run(directory).lines());
    }

    @Test
    void anOutageAfterTheClockWasCorrectedHasTheCorrectedTime() {
        ArchiveWriter files = files(LIMIT);
        report(files, NODE, 1);
        clockErrorMillis = 3_600_000;
        long lostMillis = wall().toEpochMilli();
        report(files, AppProblem.of("outage.lost", "n1"));
        files.end();

        assertThat(find(EventLine.OfOutage.class::isInstance, 1).lines())
                .extracting(EventLine::wallMillis)
                .containsExactly(lostMillis);
    }

    @Test
    void aLimitOfZeroWritesNoFiles() throws IOException {
        ArchiveWriter files = files(0);
        report(files, NODE, 1);
        files.end();

        assertThat(directory.newestFirst()).isEmpty();
        assertThat(find(_ -> true, 10)).isEqualTo(new Archive.SearchResult(List.of(), false, 0, List.of()));
    }

    @Test
    void shrinkingDeletesTheLeastRecentlyModifiedFileFirst() throws IOException {
        Path running = Files.write(directory.newSessionFile(1_000), new byte[100]);
        Files.setLastModifiedTime(running, FileTime.fromMillis(1_500));
        Path ended = Files.write(directory.newSessionFile(2_000), new byte[100]);
        Files.setLastModifiedTime(running, FileTime.fromMillis(4_000));
        Files.setLastModifiedTime(ended, FileTime.fromMillis(3_000));

        directory.shrink(100);

        assertThat(directory.newestFirst()).containsExactly(running);
    }

    @Test
    void outagesAreStoredInOrderAndARestartResetsSequenceNumbers() throws IOException {
        ArchiveWriter files = files(LIMIT);
        report(files, NODE, 1, 2);
        report(files, AppProblem.of("outage.lost", "n1"));
        report(files, AppProblem.of("outage.back", "n1"));
        report(files, NODE, 5);
        report(files, AppProblem.of("outage.restart"));
        report(files, NODE, 9);
        report(files, AppProblem.of("outage.majority", 1, 3));
        files.end();

        assertThat(lineLabels())
                .containsExactly(
                        "began",
                        "1",
                        "2",
                        "CONNECTION_LOST",
                        "CONNECTION_BACK",
                        "gap of 2",
                        "5",
                        "RESTART",
                        "gap of 8",
                        "9",
                        "NO_MAJORITY");
        assertThat(read(_ -> true)).isEqualTo(find(_ -> true, 1_000).lines());
    }

    private void report(ArchiveWriter files, Problem outage) {
        StoredOutages.signals(NODE, new Outage(outage, 0)).forEach(signal -> files.accept(NODE, signal));
    }

    @Test
    void eachTunnelHasItsOwnFilesWithinTheCommonLimit() throws IOException {
        ArchiveDirectory tunnelled = directory.behind(Tunnel.parse("ssh:db7"));
        ArchiveWriter files = files(LIMIT);
        report(files, NODE, 1);
        files.moveTo(tunnelled);
        report(files, NODE, 2, 3);
        files.end();

        assertThat(find(EventLine.OfEvent.class::isInstance, 10).lines()).hasSize(1);
        directory = tunnelled;
        assertThat(find(EventLine.OfEvent.class::isInstance, 10).lines()).hasSize(2);
        assertThat(ArchiveDirectory.sessionStartMillis(tunnelled.newestFirst().getFirst()))
                .isPositive();
        tunnelled.behind(Tunnel.NONE).shrink(0);
        assertThat(tunnelled.newestFirst()).isEmpty();
    }
}
