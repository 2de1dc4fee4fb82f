package io.ticketing.app.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.MatrixRow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Diagnoses a recording of three hours. A holder works past its lease in the first minute, and nothing is observed from 2:00 to 2:10. */
class DiagnoseCommandTest {
    private static final long SECOND = 1_000_000_000L;

    @TempDir
    private static Path folder;

    private static String file = "";

    @BeforeAll
    static void record() throws IOException {
        Path path = folder.resolve("long.rec");
        file = path.toString();
        long[] now = {0};
        HostPort node = HostPort.DEFAULT;
        try (Recorder recorder =
                Recorder.create(path, 10_000_000, () -> now[0], () -> Instant.EPOCH.plusNanos(now[0]))) {
            connect(recorder, 0);
            EventScript script = new EventScript(10 * SECOND)
                    .granted(7, 1, "job")
                    .after(30 * SECOND)
                    .expired(7, 1, 30_000, "job")
                    .after(SECOND)
                    .granted(8, 2, "job")
                    .after(SECOND)
                    .notCurrent(7, 1, "job")
                    .after(SECOND)
                    .released(MatrixRow.R1, 8, 2, 2_000, "job");
            for (ReportedEvent event : script.take()) {
                now[0] = event.atNanos();
                recorder.accept(node, new Signal.Events(List.of(event), 0));
            }
            for (int second = 45; second <= 3 * 3_600; second += 5) {
                now[0] = second * SECOND;
                if (second == 7_200) {
                    recorder.accept(node, new Signal.Lost(node, Link.NO_HISTORY, now[0]));
                } else if (second == 7_800) {
                    connect(recorder, now[0]);
                } else if (second < 7_200 || second > 7_800) {
                    // Two heartbeats in a row show that no events are on their way.
                    recorder.accept(node, new Signal.Delta(List.of(), List.of(), 0, 0, now[0] - SECOND / 2));
                    recorder.accept(node, new Signal.Delta(List.of(), List.of(), 0, 0, now[0]));
                }
            }
        }
    }

    private static void connect(Recorder recorder, long nowNanos) throws IOException {
        Welcome welcome = Welcome.newBuilder().setServerId("s").build();
        recorder.accept(HostPort.DEFAULT, new Signal.Connected(HostPort.DEFAULT, welcome));
        recorder.accept(HostPort.DEFAULT, new Signal.Snapshot(List.of(), 0, nowNanos));
    }

    @Test
    void earlierOccurrencesAreListedWithTheirOwnTimes() throws IOException {
        Path path = folder.resolve("twice.rec");
        long[] now = {0};
        HostPort node = HostPort.DEFAULT;
        try (Recorder recorder =
                Recorder.create(path, 10_000_000, () -> now[0], () -> Instant.EPOCH.plusNanos(now[0]))) {
            for (int second = 0; second < 80; second++) {
                now[0] = second * SECOND;
                if (second % 40 == 0) {
                    connect(recorder, now[0]);
                } else if (second % 40 >= 20) {
                    recorder.accept(node, new Signal.Lost(node, Problem.of("nobody.listens", node), now[0]));
                }
            }
        }

        String out = new RunningCommand("diagnose", path.toString(), "--json")
                .assertExitCode(12)
                .out();

        JsonNode finding = JsonMapper.shared().readTree(out.lines().findFirst().orElseThrow());
        assertThat(finding.get("since").asString()).isEqualTo("1970-01-01T00:01:00Z");
        assertThat(finding.at("/evidence/occurrences").asInt()).isEqualTo(2);
        assertThat(finding.get("earlier")).hasSize(1);
        assertThat(finding.at("/earlier/0/since").asString()).isEqualTo("1970-01-01T00:00:20Z");
        assertThat(Instant.parse(finding.at("/earlier/0/until").asString()))
                .isBetween(Instant.ofEpochSecond(39), Instant.ofEpochSecond(40));
    }

    @Test
    void aWholeRecordingCountsAFindingThatEndedHoursBeforeItsEnd() {
        String out = new RunningCommand("diagnose", file, "--json")
                .assertExitCode(12)
                .out();

        assertThat(out).containsOnlyOnce("lease-overrun");
        JsonNode finding = JsonMapper.shared().readTree(out.lines().findFirst().orElseThrow());
        assertThat(finding.get("kind").asString()).isEqualTo("lease-overrun");
        assertThat(finding.get("severity").asString()).isEqualTo("critical");
        assertThat(finding.get("subject").asString()).isEqualTo("job");
        assertThat(finding.get("clients").toString()).isEqualTo("[\"10.0.3.7\"]");
        assertThat(finding.get("addresses").toString()).isEqualTo("[\"10.0.3.7:4000\"]");
        assertThat(finding.get("keys").toString()).isEqualTo("[\"job\"]");
        assertThat(Instant.parse(finding.get("until").asString()))
                .isBetween(Instant.parse(finding.get("since").asString()), Instant.EPOCH.plusSeconds(3_600));
    }

    @Test
    void theTextGivesAdviceAndCoversTheWholeRecordingWithItsGap() {
        assertThat(new RunningCommand("diagnose", file).assertExitCode(12).out())
                .startsWith("CRITICAL  Lease overrun")
                .contains(
                        "A lease of 48 s instead of 30 s would have been long enough",
                        "covers the 3 h",
                        "10 min 05 s of that");
    }

    @Test
    void aFindingThatIsActiveAtTheMomentHasNoEnd() {
        assertThat(new RunningCommand("diagnose", file, "--at", "+60", "--json")
                        .assertExitCode(12)
                        .out())
                .contains("lease-overrun")
                .doesNotContain("until");
    }

    @Test
    void aFindingThatHadEndedByTheMomentIsListedAndDoesNotCount() {
        RunningCommand command = new RunningCommand("diagnose", file, "--at", "+50min").assertExitCode(0);

        assertThat(command.out()).containsSubsequence("No trouble was found at", "Ended in the hour", "Lease overrun");
        assertThat(command.err()).isEmpty();
    }

    @Test
    void aMomentThatWasNotObservedIsNotCalledCalm() {
        RunningCommand command = new RunningCommand("diagnose", file, "--at", "+125min").assertExitCode(0);

        assertThat(command.err()).contains("The locks were not observed at");
        assertThat(command.out()).doesNotContain("No trouble");
        assertThat(new RunningCommand("diagnose", file, "--at", "+125min", "--json")
                        .assertExitCode(0)
                        .err())
                .contains("The locks were not observed at");
    }

    @Test
    void aMomentOutsideTheRecordingIsAUsageError() {
        assertThat(new RunningCommand("diagnose", file, "--at", "+4h")
                        .assertExitCode(2)
                        .err())
                .contains("is outside the recording");
    }

    @Test
    void aRecordingAndAServerCannotBothBeNamed() {
        assertThat(new RunningCommand("diagnose", file, "--profile", "prod")
                        .assertExitCode(2)
                        .err())
                .contains("Give a recording or --profile, not both.");
    }
}
