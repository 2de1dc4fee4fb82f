package io.ticketing.app.operations.recording.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Findings;
import io.ticketing.app.operations.analysis.findings.generator.Monitored;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.findings.generator.VirtualTime;
import io.ticketing.app.operations.analysis.incidents.WatchedTime;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.PastJournal;
import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.SharedNames;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.DiagnosisEntry;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.NamesEntry;
import io.ticketing.observer.proto.NoteEntry;
import io.ticketing.observer.proto.ReleaseEntry;
import io.ticketing.observer.proto.UsualEntry;
import io.ticketing.observer.proto.WatchEntry;
import io.ticketing.recording.SignalEntry;
import io.ticketing.recording.proto.IncidentNotes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JournalInRecordingsTest {
    private static final long SECOND = VirtualTime.SECOND;
    private static final String KEY = "payment:settle";

    private final Scene scene = new Scene();
    private final Monitored monitored = scene.monitor();

    @TempDir
    Path folder;

    private long startNanos;

    /** Keeps the signals from the point at which a new observer has all keys. */
    private void observeLate(int seconds) {
        scene.setReachable(false);
        scene.run(1);
        scene.recorded().setReachable(true);
        scene.run(seconds);
        startNanos = scene.kept().getFirst().atNanos();
    }

    private void quietFor(int seconds) {
        scene.recorded().run(seconds);
        startNanos = scene.kept().getFirst().atNanos();
    }

    private Recording record(long limitBytes, LongFunction<Journal> journalAt) throws IOException {
        Path file = folder.resolve("test.rec");
        AtomicLong now = new AtomicLong(startNanos);
        try (Recorder recorder = Recorder.create(file, limitBytes, now::get, () -> VirtualTime.wallAt(now.get()))) {
            recorder.keepJournal(() -> journalAt.apply(now.get()));
            for (SignalEntry entry : scene.kept()) {
                now.set(entry.atNanos());
                recorder.accept(entry.node(), entry.signal());
            }
        }
        return Recording.open(file);
    }

    private Recording recordWith(JournalEntry... entries) throws IOException {
        return record(Long.MAX_VALUE, _ -> Journal.of(clock(), List.of(entries)));
    }

    /** The server's clock is a day ahead of the recorder's. */
    private ClockMapping clock() {
        return new ClockMapping(startNanos, VirtualTime.wallAt(startNanos).toEpochMilli() + 86_400_000);
    }

    private long millis(int second) {
        return clock().wallMillisAt(startNanos + second * SECOND);
    }

    private JournalEntry.Builder entry(String id, int writtenSecond) {
        return JournalEntry.newBuilder().setId(id).setWrittenMillis(millis(writtenSecond));
    }

    private JournalEntry watch(int sinceSecond, int untilSecond) {
        return entry("watch", untilSecond)
                .setWatch(WatchEntry.newBuilder()
                        .setSinceMillis(millis(sinceSecond))
                        .setUntilMillis(millis(untilSecond)))
                .build();
    }

    private JournalEntry incident(int sinceSecond, int writtenSecond, long failed) {
        return entry("incident", writtenSecond)
                .setIncident(IncidentEntry.newBuilder()
                        .setSubject(KEY)
                        .setSinceMillis(millis(sinceSecond))
                        .setLastMillis(millis(writtenSecond))
                        .setFailed(failed))
                .build();
    }

    private Journal journalAt(StoreSeeker seeker, int second) {
        seeker.goTo(startNanos + second * SECOND);
        return seeker.store().state().journal();
    }

    private static Stream<Long> failedIn(Journal journal) {
        return journal.of(JournalEntry.KindCase.INCIDENT).values().stream()
                .map(entry -> entry.getIncident().getFailed());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRecordingThatBeginsInAHangOffersTheReleaseOnlyWithTheUsualValues(boolean hasJournal) throws IOException {
        List<Actor> clients = scene.clients(6);
        clients.forEach(client -> client.waiting(10).leasing(3_600).repeat(KEY, 0.02, 1));
        scene.run(30);
        clients.getFirst().stop();
        clients.getFirst().take(KEY);
        scene.run(120);
        observeLate(30);

        try (Recording recording = record(Long.MAX_VALUE, _ -> hasJournal ? monitored.journal() : Journal.NONE)) {
            new Findings(RecordingAssessor.whole(recording, DeclaredKeys.NONE, List.of()))
                    .assertOffersIf(hasJournal, KEY);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-100_000, 50})
    void theMonitorsTableAppliesFromTheStartWheneverItWasWrittenAndOutlastsAnEmptyOne(int second) throws IOException {
        quietFor(60);
        NameTable table = new NameTable(List.of(NameRow.declaring(KEY, Expectation.of(KeyUse.JOB))));
        JournalEntry names = entry(SharedNames.ID, second)
                .setNames(SharedNames.pack(
                        table, Judge.newBuilder().setId("judge").build()))
                .build();
        JournalEntry none = entry(SharedNames.ID, 55)
                .setNames(NamesEntry.getDefaultInstance())
                .build();

        try (Recording recording = record(
                Long.MAX_VALUE,
                nanos -> Journal.of(clock(), List.of(nanos < startNanos + 55 * SECOND ? names : none)))) {
            StoreSeeker seeker = new StoreSeeker(recording, 0);
            assertThat(journalAt(seeker, 1).all()).containsExactly(names);
            assertThat(journalAt(seeker, 59).all()).containsExactly(names);
            assertThat(recording.journal().names().all()).containsExactly(names);
        }
    }

    @Test
    void aMomentKnowsNoLaterEntryAndNoDiagnosis() throws IOException {
        quietFor(60);
        JournalEntry release = entry("release", 40)
                .setRelease(ReleaseEntry.newBuilder().setReason("hung"))
                .build();
        JournalEntry diagnosis = entry("diagnosis", 5)
                .setDiagnosis(DiagnosisEntry.getDefaultInstance())
                .build();

        try (Recording recording = recordWith(release, diagnosis, incident(20, 50, 7))) {
            StoreSeeker seeker = new StoreSeeker(recording, 0);
            assertThat(journalAt(seeker, 45).all()).containsExactly(release);
            assertThat(failedIn(journalAt(seeker, 55))).containsExactly(7L);
            assertThat(journalAt(seeker, 35).all()).isEmpty();
        }
    }

    @Test
    void noMonitorVouchesForTheTimeOfAnIncidentThatIsKnownOnlyFromLater() throws IOException {
        quietFor(120);

        try (Recording recording = recordWith(watch(-100, 120), incident(20, 100, 7))) {
            StoreSeeker seeker = new StoreSeeker(recording, 0);
            assertThat(WatchedTime.of(journalAt(seeker, 15)).includes(startNanos + 15 * SECOND))
                    .isTrue();
            assertThat(WatchedTime.of(journalAt(seeker, 80)).lastNanos().orElseThrow())
                    .isBetween(startNanos + 19 * SECOND, startNanos + 21 * SECOND);
            assertThat(WatchedTime.of(journalAt(seeker, 110)).gaps(startNanos, startNanos + 110 * SECOND))
                    .isEmpty();
        }
    }

    @Test
    void aRunningRecordingKeepsEachVersionOfAnIncident() throws IOException {
        quietFor(120);
        List<JournalEntry> versions = List.of(watch(-100, 0), incident(20, 40, 1), incident(20, 100, 2));

        try (Recording recording = record(
                Long.MAX_VALUE,
                nanos -> Journal.of(
                        clock(),
                        versions.stream()
                                .filter(entry -> entry.getWrittenMillis() <= clock().wallMillisAt(nanos))
                                .toList()))) {
            StoreSeeker seeker = new StoreSeeker(recording, 0);
            assertThat(failedIn(journalAt(seeker, 30))).isEmpty();
            assertThat(failedIn(journalAt(seeker, 60))).containsExactly(1L);
            assertThat(failedIn(journalAt(seeker, 110))).containsExactly(2L);
            assertThat(recording.defects()).isEmpty();
        }
    }

    @Test
    void laterUsualValuesCountWithoutTheDelayThatIsStillToPass() throws IOException {
        quietFor(60);
        JournalEntry usual = entry(KEY, 50)
                .setUsual(UsualEntry.newBuilder().setRequests(9).setPassedDelayMillis(millis(40)))
                .build();

        try (Recording recording = recordWith(usual)) {
            StoreSeeker seeker = new StoreSeeker(recording, 0);
            assertThat(journalAt(seeker, 10).all().map(JournalEntry::getUsual))
                    .containsExactly(UsualEntry.newBuilder().setRequests(9).build());
            assertThat(journalAt(seeker, 55).all()).containsExactly(usual);
        }
    }

    @Test
    void aReplayHasTheNotesOfItsIncidentsWheneverTheyWereWritten() throws IOException {
        quietFor(3);
        JournalEntry early = note("early", "incident", -8_000, -9_000, -8_000);
        JournalEntry late = note("late", "incident", 90_000, -9_000, 2);
        JournalEntry older = note("older", "other", -10, -90_000, -80_000);
        JournalEntry newer = note("newer", "other", 90_000, 80_000, 90_000);
        Journal live = Journal.of(clock(), List.of(incident(-9_000, -1, 7), early, late, older, newer));

        try (Recording recording = record(Long.MAX_VALUE, _ -> PastJournal.until(live, startNanos + 3 * SECOND))) {
            assertThat(journalAt(new StoreSeeker(recording, 0), 2).of(JournalEntry.KindCase.NOTE))
                    .containsOnlyKeys("early", "late");
        }
    }

    private JournalEntry note(String id, String incident, int writtenSecond, int sinceSecond, int lastSecond) {
        return entry(id, writtenSecond)
                .setNote(NoteEntry.newBuilder()
                        .setIncident(incident)
                        .setSinceMillis(millis(sinceSecond))
                        .setLastMillis(millis(lastSecond)))
                .build();
    }

    @Test
    void theHistoryOfLongAgoDoesNotGetTodaysEntries() {
        JournalEntry soon =
                entry("soon", 3_000).setUsual(UsualEntry.getDefaultInstance()).build();
        JournalEntry today =
                entry("today", 4_000).setUsual(UsualEntry.getDefaultInstance()).build();
        Journal live = Journal.of(clock(), List.of(soon, today, incident(10, 20, 0), watch(-10, 9_000)));

        assertThat(PastJournal.until(live, startNanos).all()).containsExactlyInAnyOrder(soon, watch(-10, 9_000));
    }

    @Test
    void theFileAfterARotationHasTheEntriesAgain() throws IOException {
        scene.client().repeat(KEY, 0.01, 0.1);
        quietFor(90);
        JournalEntry usual =
                entry(KEY, -7_200).setUsual(UsualEntry.getDefaultInstance()).build();

        try (Recording recording = record(40_000, _ -> Journal.of(clock(), List.of(usual)))) {
            assertThat(recording.startNanos()).isGreaterThan(startNanos);
            assertThat(journalAt(new StoreSeeker(recording, 0), 90).all()).containsExactly(usual);
        }
    }

    @Test
    void theNotesOfASavedIncidentFollowTheJournal() throws IOException {
        quietFor(3);
        Path file;
        try (Recording recording = recordWith(incident(-9, -1, 7))) {
            file = recording.path();
        }

        Recording.appendNotes(file, IncidentNotes.newBuilder().setServer("shop").build());

        try (Recording recording = Recording.open(file)) {
            assertThat(recording.notes().map(IncidentNotes::getServer)).contains("shop");
            assertThat(failedIn(journalAt(new StoreSeeker(recording, 0), 2))).containsExactly(7L);
        }
    }
}
