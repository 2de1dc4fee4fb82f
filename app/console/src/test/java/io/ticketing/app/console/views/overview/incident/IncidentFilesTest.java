package io.ticketing.app.console.views.overview.incident;

import static io.ticketing.app.console.views.overview.JournalScene.NOW;
import static io.ticketing.app.console.views.overview.JournalScene.millis;
import static io.ticketing.app.operations.analysis.incidents.IncidentRecord.State.ENDED;
import static io.ticketing.app.operations.analysis.incidents.IncidentRecord.State.OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.views.overview.JournalScene;
import io.ticketing.app.console.views.overview.OverviewSnapshot;
import io.ticketing.app.console.views.overview.ReportTopic;
import io.ticketing.app.console.views.overview.Verdict;
import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.history.HistoryRecordings;
import io.ticketing.app.operations.recording.replay.RecordingCoverage;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.MatrixRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncidentFilesTest {
    private static final String KEY = "payment:settle";
    private static final int DAY = 24 * 60;

    private final JournalScene server = new JournalScene(true);
    private final List<RecordingCoverage.Period> asked = new ArrayList<>();
    private Optional<Path> history = Optional.empty();

    @TempDir
    private Path folder;

    private IncidentFiles.Saved save(String subject) throws Exception {
        OverviewSnapshot snapshot = server.read().at(NOW);
        return save(
                new ReportTopic.OfIncident(snapshot.list().incidents().stream()
                        .filter(row -> row.incident().subject().equals(subject))
                        .findFirst()
                        .orElseThrow()),
                snapshot);
    }

    private IncidentFiles.Saved save(ReportTopic topic, OverviewSnapshot snapshot) throws Exception {
        return new IncidentFiles(
                        folder, new AuditFile(folder.resolve("audit.jsonl")), () -> NameTable.EMPTY, this::record)
                .save(new Incident(topic, snapshot.exported(), snapshot.state().journal(), Map.of()));
    }

    private CompletableFuture<Void> record(RecordingCoverage.Period period, Path file) {
        asked.add(period);
        return history.map(kept -> HistoryRecordings.copy(kept, file))
                .orElseGet(
                        () -> CompletableFuture.failedFuture(new ProblemException(Problem.verbatim("nobody listens"))));
    }

    /** Keeps a history of these minutes, in which the key and another one are granted and released every ten seconds. */
    private void keepHistory(int from, int until) throws IOException {
        Path file = folder.resolve("history");
        HostPort node = Target.at(HostPort.DEFAULT).observer();
        EventScript script = new EventScript(server.told.nanos(from));
        try (Recorder recorder = Recorder.create(
                file, Long.MAX_VALUE, () -> script.now, () -> Instant.ofEpochMilli(NOW.wallMillisAt(script.now)))) {
            recorder.accept(
                    node,
                    new Signal.Connected(
                            node, Welcome.newBuilder().setServerId("one").build()));
            recorder.accept(node, new Signal.Snapshot(List.of(), 0, script.now));
            for (long token = 1; script.now < server.told.nanos(until); token += 2) {
                script.granted(1, token, KEY).granted(2, token + 1, "stock:3").after(10 * Observed.SECOND);
                script.released(MatrixRow.R1, 1, token, 10_000, KEY)
                        .released(MatrixRow.R1, 2, token + 1, 10_000, "stock:3");
                recorder.accept(node, new Signal.Events(script.take(), 0));
            }
        }
        history = Optional.of(file);
    }

    private static String dateTime(int minute) {
        return Formats.dateTime(Instant.ofEpochMilli(millis(minute)));
    }

    @Test
    void yesterdaysIncidentIsToldFromTheJournalAlone() throws Exception {
        server.told
                .watched(-2 * DAY, 0)
                .incident(KEY, ENDED, -DAY, -DAY + 15)
                .release(KEY, -DAY + 15, "worker hung", true);
        server.told.incident("stock:3", OPEN, -7, 0).release("stock:3", -1, "today's reason", true);
        server.served(-DAY - 60, 0);

        IncidentFiles.Saved saved = save("payment:*");

        IncidentList.Row row = server.at(NOW).list().incidents().getLast();
        assertThat(Files.readString(saved.page()))
                .containsSubsequence(
                        "Incident of payment:*: Hot key",
                        dateTime(-DAY).substring(0, 10) + ". This page is as of " + dateTime(0),
                        "What happened",
                        dateTime(-DAY).substring(0, 16).replace(" ", " ≈"),
                        "ended",
                        "Whom it cost what",
                        server.at(NOW).rows().total(row.incident()),
                        "Payments",
                        "checkout (10.0.2.1)",
                        "Cause",
                        "billing (10.0.3.12)",
                        "Finance",
                        "Who did what",
                        "worker hung",
                        "one value from its journal",
                        "<svg",
                        "No events of that time are available.",
                        "No recording was saved: nobody listens")
                .containsOnlyOnce("worker hung")
                .doesNotContain("stock:", "today", ".rec", "<details");
        assertThat(saved.page().getFileName().toString())
                .isEqualTo("incident-" + dateTime(-DAY).replace(' ', '-').replace(":", "") + ".html");
        assertThat(asked).singleElement().satisfies(period -> {
            assertThat(period.fromMillis()).isEqualTo(millis(-DAY - 10));
            assertThat(period.toMillis()).isBetween(millis(-DAY + 20), millis(-DAY + 21));
        });
    }

    @Test
    void oneOfTwoOpenIncidentsHasOnlyItsOwnEvidence() throws Exception {
        server.told.watched(-60, 0).incident(KEY, OPEN, -9, 0).incident("stock:3", OPEN, -7, 0);
        keepHistory(-19, 0);

        assertThat(Files.readString(save("payment:*").page()))
                .contains(
                        "Last seen",
                        "<summary>Timeline",
                        "<td>payment:settle",
                        "more are not listed",
                        "There are no charts")
                .doesNotContain("stock:", "It lacks");
    }

    @Test
    void aHistoryThatHasOnlyTheEndSaysWhatItLacksAndOpensAtTheIncident() throws Exception {
        server.told.watched(-DAY, 0).incident(KEY, ENDED, -200, -180);
        server.served(-190, 0);
        keepHistory(-185, -175);

        IncidentFiles.Saved saved = save("payment:*");

        assertThat(Files.readString(saved.page()))
                .contains(
                        "It lacks " + period(millis(-200), millis(-185)),
                        "They have no figures from before",
                        "<td>payment:settle");
        try (Recording recording =
                Recording.open(Path.of(saved.page().toString().replace(".html", ".rec")))) {
            assertThat(recording.notes().orElseThrow().getWallMillis()).isBetween(millis(-181), millis(-180));
            assertThat(recording.notes().orElseThrow().getHeadline()).isEqualTo("Incident of payment:*: Hot key");
        }
    }

    @Test
    void aRecordingOfAnotherTimeIsLeftOut() throws Exception {
        server.told.watched(-DAY, 0).incident(KEY, ENDED, -200, -180);
        keepHistory(-10, 0);

        assertThat(Files.readString(save("payment:*").page()))
                .contains("No recording was saved: Nothing is left of that time")
                .doesNotContain("<td>");
        assertThat(folder).isDirectoryNotContaining("glob:**.rec");
    }

    @Test
    void twoCausesStandInTheirOrder() {
        IncidentRecord own = server.told.own(KEY, ENDED, -30, -10);
        IncidentRecord both = new IncidentRecord(
                own.id(),
                own.subject(),
                own.key(),
                ENDED,
                own.sinceNanos(),
                own.lastNanos(),
                own.knownNanos(),
                own.closesNanos(),
                false,
                "Payments",
                List.of(),
                own.culprits(),
                own.harm(),
                own.cost(),
                0,
                List.of(
                        server.told.ended(FindingKind.HANGING_HOLDER, KEY, -30, -22),
                        server.told.ended(FindingKind.HOT_KEY, KEY, -20, -10)));
        server.told.release(KEY, -22, "worker hung", true);
        IncidentList.Row row = new IncidentList.Row(both, ExplainedRelease.allIn(server.told.journal()));

        assertThat(IncidentStory.htmlOf(row, NameTable.EMPTY, NOW))
                .containsSubsequence(
                        "20 requests",
                        "Causes",
                        "1. Hanging holder",
                        "worker hung",
                        "2. Hot key",
                        "Who did what",
                        "worker hung");
    }

    @Test
    void usersTextStaysText() throws Exception {
        server.told
                .watched(-60, 0)
                .incident("<script>:1", ENDED, -30, -20)
                .release("<script>:1", -20, "<b>{0}</b> & so", true);

        assertThat(Files.readString(save("<script>:*").page()))
                .contains("&lt;script&gt;:*", "&lt;b&gt;{0}&lt;/b&gt; &amp; so")
                .doesNotContain("<script", "<b>");
    }

    @Test
    void withoutAnIncidentThePageTellsOfAFindingOrOfTheLastHour() throws Exception {
        OverviewSnapshot snapshot = server.read().at(NOW);
        ReportTopic warning =
                new ReportTopic.OfFinding(server.told.ended(FindingKind.HOT_KEY, KEY, -30, -20), List.of());

        assertThat(Files.readString(save(warning, snapshot).page())).contains("<h1>Hot key payment:settle");
        assertThat(Files.readString(save(new ReportTopic.LastHour(), snapshot).page()))
                .contains(Verdict.of(snapshot).headline());
        assertThat(asked).extracting(RecordingCoverage.Period::fromMillis).containsExactly(millis(-40), millis(-60));
    }

    @Test
    void aSecondPageOfTheSameIncidentLeavesTheFirstAlone() throws Exception {
        server.told.watched(-60, 0).incident(KEY, ENDED, -30, -20);
        Path first = Files.writeString(save("payment:*").page(), "with notes");

        assertThat(save("payment:*").page().toString()).endsWith("-2.html");
        assertThat(first).hasContent("with notes");
    }

    @Test
    void aRecordingNamesEachPartOfThePagesPeriodThatItLacks() {
        RecordingCoverage coverage = new RecordingCoverage(
                60_000,
                600_000,
                List.of(
                        new RecordingCoverage.Period(60_000, 90_000),
                        new RecordingCoverage.Period(200_000, 200_300),
                        new RecordingCoverage.Period(300_000, 400_000)),
                List.of(new RecordingCoverage.Period(350_000, 399_900)),
                7);

        assertThat(new IncidentRecording.Written("a.rec", coverage, new RecordingCoverage.Period(0, 600_000), 600_000)
                        .sentences())
                .satisfiesExactly(
                        covers -> assertThat(covers).isEqualTo("The recording covers " + period(60_000, 600_000) + "."),
                        events -> assertThat(events)
                                .startsWith("For " + period(350_000, 399_900) + " it has only the events"),
                        lacks -> assertThat(lacks)
                                .startsWith("It lacks " + period(0, 90_000) + ", " + period(300_000, 350_000)
                                        + ", because"),
                        missed -> assertThat(missed).isEqualTo("It lacks 7 skipped events."));
    }

    private static String period(long fromMillis, long toMillis) {
        return Formats.clockTime(fromMillis) + " to " + Formats.clockTime(toMillis);
    }

    @Test
    void theAuditFileAddsOnlyWhatWasDoneThereAndThenAndIsNotToldYet() throws Exception {
        server.told.watched(-DAY, 0).incident(KEY, ENDED, -200, -180).release(KEY, -180, "worker hung", true);
        Files.writeString(
                folder.resolve("audit.jsonl"),
                audited(-190, HostPort.DEFAULT, "ledger", "it hangs")
                        + audited(-180, HostPort.DEFAULT, KEY, "worker hung")
                        + audited(-185, "elsewhere:5225", "ledger", "on another server")
                        + audited(-5, HostPort.DEFAULT, "ledger", "hours later"));

        assertThat(Files.readString(save("payment:*").page()))
                .contains(">ann<", ">ledger<", ">10.0.3.7:4000<", ">it hangs<", ">released<")
                .containsOnlyOnce("worker hung")
                .doesNotContain("on another server", "hours later");
    }

    private static String audited(int minute, Object node, String key, String reason) {
        return """
                {"id":"%d","stage":"OUTCOME","time":"%s","operator":"ann","node":"%s","action":"force release",\
                "key":"%s","tokenSeen":"2","holder":"10.0.3.7:4000","reason":"%s","outcome":"released"}
                """.formatted(minute, Instant.ofEpochMilli(millis(minute)), node, key, reason);
    }
}
