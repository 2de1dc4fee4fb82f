package io.ticketing.server.journal;

import static io.ticketing.server.journal.Entries.diagnosis;
import static io.ticketing.server.journal.Entries.ids;
import static io.ticketing.server.journal.Entries.incident;
import static io.ticketing.server.journal.Entries.openIncident;
import static io.ticketing.server.journal.Entries.release;
import static io.ticketing.server.journal.Entries.usual;
import static io.ticketing.server.journal.Entries.watch;
import static io.ticketing.server.journal.JournalFixture.HOST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.UnknownFieldSet;
import io.ticketing.observer.proto.FindingEntry;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.server.endtoend.LogLines;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JournalOnDiskTest {
    private static final long NOW = JournalFixture.START_MILLIS;

    private final LogLines log = new LogLines();
    private Path directory;
    private Path file;
    private JournalFixture journal;

    @BeforeEach
    void start(@TempDir Path history) {
        directory = history.resolve("journal");
        file = directory.resolve("entries.v1");
        journal = new JournalFixture(directory);
    }

    @AfterEach
    void end() {
        journal.kill();
        log.close();
    }

    @Test
    void anIncidentOrAReleaseWithAReceiptSurvivesAKillWithItsUnknownFields() {
        UnknownFieldSet future = UnknownFieldSet.newBuilder()
                .addField(99, UnknownFieldSet.Field.newBuilder().addVarint(7).build())
                .build();
        journal.write(incident("a", NOW));
        journal.diskHangs = true;
        List<JournalReceipt> receipts = journal.send(
                HOST,
                "",
                List.of(
                        incident("a", NOW + 1).toBuilder()
                                .setUnknownFields(future)
                                .build(),
                        release("k", 1, NOW, "")));
        assertThat(receipts).isEmpty();
        journal.diskHangs = false;
        journal.run();
        assertThat(receipts).hasSize(1);
        List<JournalEntry> before = journal.readAll();

        assertThat(afterKill()).isEqualTo(before);
        assertThat(before.getFirst().getUnknownFields()).isEqualTo(future);
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void whatAMonitorRewritesAllTheTimeReachesTheDiskRarely() throws IOException {
        for (int round = 0; round < 12 * 20; round++) {
            journal.write(diagnosis(journal.millis), watch("w", journal.millis), usual("u", journal.millis));
            journal.pass(Duration.ofSeconds(5));
        }

        assertThat(Files.readAllLines(file)).filteredOn(line -> !line.isEmpty()).hasSize(20 + 2);
        long later = journal.millis;
        afterKill();
        journal.millis = later;
        assertThat(ids(journal.readAll())).containsExactlyInAnyOrder("w", "u");
    }

    @Test
    void anOrderlyStopSavesTheRest() {
        journal.write(watch("w", NOW), usual("u", NOW));

        journal.stop();

        journal = new JournalFixture(directory);
        assertThat(ids(journal.readAll())).containsExactly("w", "u");
    }

    @Test
    void oldVersionsDoNotMakeTheFileGrowAndOnlyItsOwnerReadsIt() throws IOException {
        journal.write(incident("kept", NOW));
        assumeTrue(file.getFileSystem().supportedFileAttributeViews().contains("posix"), "needs POSIX permissions");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));

        for (int version = 0; version < 30; version++) {
            journal.write(incident("changing", NOW + version, 100_000));
        }

        assertThat(Files.size(file)).isLessThan(1_500_000);
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(afterKill()).extracting(JournalEntry::getWrittenMillis).containsExactly(NOW, NOW + 29);
    }

    @Test
    void damageAndACutEndCostOnlyTheirEntries() throws IOException {
        journal.write(incident("a", NOW), incident("b", NOW), incident("c", NOW), incident("d", NOW));
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length * 3 / 8] ^= 1;
        Files.write(file, Arrays.copyOf(bytes, bytes.length - 5));
        Files.writeString(directory.resolve("entries.v1.partial"), "of a crash during a rewrite");

        assertThat(ids(afterKill())).containsExactly("a", "c");
        assertThat(log.lines()).singleElement().asString().contains("damaged parts (2)");
        assertThat(directory.resolve("entries.v1.partial")).doesNotExist();

        journal.write(incident("e", NOW));
        assertThat(ids(afterKill())).containsExactly("a", "c", "e");
    }

    @Test
    void aFileOfFormatOneIsRead() throws IOException {
        Files.createDirectories(directory);
        Files.writeString(file, "\n2jQLigoBYRCArMiErjQiEwoKc3Nzc3Nzc3NzcyiArMiErjQ=");

        assertThat(journal.readAll()).containsExactly(incident("a", NOW));
    }

    @Test
    void aNewerFormatIsLeftAlone() throws IOException {
        Path newer = Files.writeString(Files.createDirectories(directory).resolve("entries.v2"), "of the future");

        journal.write(incident("a", NOW));
        journal.pass(Duration.ofDays(1));

        assertThat(newer).hasContent("of the future");
        assertThat(log.lines()).singleElement().asString().contains("newer format");
        assertThat(ids(afterKill())).containsExactly("a");
    }

    @Test
    void aFullDiskIsLoggedOnceAndGetsEverythingWhenItHasRoom() {
        journal.freeBytes = JournalDirectory.RESERVE_BYTES - 1;
        assertThat(journal.write(incident("a", NOW))).isEmpty();
        journal.pass(Duration.ofNanos(JournalSaver.RETRY_NANOS));
        assertThat(journal.write(incident("b", NOW))).isEmpty();
        assertThat(journal.service.info().getOnDisk()).isFalse();
        assertThat(log.lines()).singleElement().asString().contains("MiB free");

        journal.freeBytes = Long.MAX_VALUE;
        journal.pass(Duration.ofNanos(JournalSaver.RETRY_NANOS));

        assertThat(journal.service.info().getOnDisk()).isTrue();
        assertThat(ids(afterKill())).containsExactly("a", "b");
    }

    @Test
    void aDiskThatHangsAtTheStartDelaysReadersBrieflyAndLosesNothing() {
        journal.write(incident("before", NOW));
        journal.kill();
        journal = new JournalFixture(directory);
        journal.diskHangs = true;
        JournalFixture.Reader reader = journal.reader(JournalDepth.JOURNAL_DEPTH_RECENT);
        assertThat(reader.parts()).isEmpty();

        journal.pass(Duration.ofNanos(JournalSaver.STALL_NANOS));
        assertThat(journal.write(incident("meanwhile", NOW))).isEmpty();
        assertThat(ids(reader.entries())).containsOnly("meanwhile");
        assertThat(journal.service.isDiskFailing()).isTrue();
        assertThat(log.lines()).singleElement().asString().contains("has not answered");

        journal.diskHangs = false;
        journal.pass(Duration.ofSeconds(1));
        assertThat(ids(reader.entries())).containsExactly("before");
        assertThat(ids(afterKill())).containsExactlyInAnyOrder("before", "meanwhile");
    }

    @Test
    void deletedFilesAreWrittenAgain() throws IOException {
        journal.write(incident("a", NOW));
        Files.delete(file);

        journal.pass(Duration.ofMinutes(1));
        journal.pass(Duration.ofNanos(JournalSaver.RETRY_NANOS));

        assertThat(ids(afterKill())).containsExactly("a");
    }

    @Test
    void aSecondServerInTheDirectoryNeitherReadsNorWritesIt() {
        journal.write(incident("first", NOW));
        JournalFixture second = new JournalFixture(directory);

        second.write(incident("second", NOW));
        assertThat(ids(second.readAll())).containsExactly("second");
        second.stop();

        assertThat(log.lines()).singleElement().asString().contains("another server");
        assertThat(ids(afterKill())).containsExactly("first");
    }

    @ParameterizedTest
    @ValueSource(longs = {-400, 0, 400})
    void entriesAgeWhileTheServerRunsWhateverItsClockSays(long aheadDays) {
        journal.write(incident("a", NOW));
        journal.pass(Duration.ofDays(20));
        journal.write(incident("b", journal.millis));
        journal.kill();
        journal = new JournalFixture(directory);
        journal.millis += Duration.ofDays(aheadDays).toMillis();
        journal.pass(Duration.ZERO);

        journal.pass(Duration.ofDays(9));
        assertThat(ids(journal.readAll())).containsExactlyInAnyOrder("a", "b");
        journal.pass(Duration.ofDays(2));
        assertThat(ids(afterKill())).containsExactly("b");
        journal.pass(Duration.ofDays(31));
        assertThat(file).isEmptyFile();
    }

    @ParameterizedTest
    @ValueSource(longs = {-400, 0, 400})
    void aFileWithoutStampsOpensWholeAsThisServicesOwn(long aheadDays) throws IOException {
        List<JournalEntry> stored = List.of(
                incident("old", NOW - Duration.ofDays(29).toMillis()), usual("u", NOW), openIncident("open", NOW));
        try (OutputStream out =
                Files.newOutputStream(Files.createDirectories(directory).resolve(file))) {
            for (JournalEntry entry : stored) {
                JournalFormat.write(entry.toByteString(), out);
            }
        }
        journal.millis += Duration.ofDays(aheadDays).toMillis();

        assertThat(journal.readAll()).hasSameElementsAs(stored);
        assertThat(afterKill()).hasSameElementsAs(stored);
    }

    @Test
    void aCopyOnAnotherServerHasNothingOpenAndNoUsualValues() {
        JournalEntry warning = Entries.entry("warning", NOW)
                .setWarning(FindingEntry.getDefaultInstance())
                .build();
        journal.write(openIncident("open", NOW), warning, usual("u", NOW), release("k", 1, NOW, ""));
        journal.stop();

        journal = new JournalFixture(directory);
        journal.serviceId = 2;

        assertThat(journal.readAll())
                .extracting(
                        JournalEntry::getId,
                        entry -> entry.getIncident().getEndedMillis()
                                + entry.getWarning().getUntilMillis())
                .containsExactly(tuple("open", NOW), tuple("warning", NOW), tuple("k#1", 0L));
    }

    private List<JournalEntry> afterKill() {
        journal.kill();
        journal = new JournalFixture(directory);
        return journal.readAll();
    }
}
