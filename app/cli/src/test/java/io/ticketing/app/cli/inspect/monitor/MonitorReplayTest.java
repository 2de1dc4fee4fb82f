package io.ticketing.app.cli.inspect.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.recording.proto.ForceRelease;
import io.ticketing.recording.proto.IncidentNotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** Replays recordings of a simulated server. */
class MonitorReplayTest {
    private static final String KEY = "payment:settle";

    @TempDir
    private static Path folder;

    /** Records a minute of work, and then a hang of 80 s with its aftermath. */
    @BeforeAll
    static void record() throws IOException {
        Scene scene = new Scene().recorded();
        scene.clients(2).forEach(client -> client.waiting(2).repeat(KEY, 0.05, 1));
        scene.run(60);
        scene.record(folder.resolve("calm.rec"));
        Actor hung = scene.client();
        hung.take(KEY);
        scene.run(80);
        scene.record(folder.resolve("open.rec"));
        scene.client().releaseFor(hung);
        scene.run(20);
        saveIncident(scene, hung);
        scene.run(480);
        scene.record(folder.resolve("ended.rec"));
        Files.writeString(folder.resolve("names.yaml"), "- {service: billing, prefix: 'payment:', team: Payments}");
    }

    private static void saveIncident(Scene scene, Actor released) throws IOException {
        Path file = folder.resolve("sent.rec");
        scene.record(file);
        Recording.appendNotes(
                file,
                IncidentNotes.newBuilder()
                        .setNamesYaml("- {service: tills, prefix: 'payment:', team: Shops, longest-hold: 7s}")
                        .addForceReleases(ForceRelease.newBuilder()
                                .setKey(KEY)
                                .setFencingToken(released.lastToken())
                                .setReason("Ann saw it hang"))
                        .build());
    }

    @Test
    void savedEventsHaveNoKeysToPrintOrCompare() {
        String events = "../operations/src/test/resources/saved-events/format-2.rec";

        assertThat(List.of(
                        new RunningCommand("replay", events, "--at=+5h"),
                        new RunningCommand("replay", "" + folder.resolve("calm.rec"), "--compare", events, "--at=+0s")))
                .allSatisfy(run -> assertThat(
                                run.assertExitCode(ExitCode.USAGE.number()).err())
                        .contains("format-2.rec has only events"));
    }

    @ParameterizedTest
    @CsvSource({
        "monitor, --incidents, (Shops)",
        "monitor, --json, Ann saw it hang",
        "diagnose, --json, The table of names expects at most 7",
        "diagnose, --json, Ann saw it hang",
        "replay, --at=+100s, tills"
    })
    void everyCommandReadsWhatASavedIncidentTells(String command, String option, String expected) {
        RunningCommand run = new RunningCommand(command, "" + folder.resolve("sent.rec"), option)
                .assertExitCode(command.equals("replay") ? 0 : ExitCode.ALARM.number());

        assertThat(run.out()).contains(expected);
    }

    @Test
    void aTableThatIsGivenReplacesThatOfASavedIncident() {
        assertThat(replay("sent.rec").assertExitCode(ExitCode.ALARM.number()).out())
                .contains("(billing)", "Ann saw it hang")
                .doesNotContain("tills");
    }

    private static RunningCommand replay(String file, String... options) {
        return new RunningCommand(Stream.concat(
                        Stream.of("monitor", "" + folder.resolve(file), "--names", "" + folder.resolve("names.yaml")),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    @Test
    void aCalmRecordingPrintsNoLineAndSaysWhatWasExamined() {
        RunningCommand command = replay("calm.rec", "--incidents").assertExitCode(0);

        assertThat(command.out()).isEmpty();
        assertThat(command.err()).contains("The recording covers", "No incident began.");
    }

    @Test
    void anIncidentThatIsStillOpenGetsNoEnd() {
        RunningCommand command = replay("open.rec", "--incidents").assertExitCode(ExitCode.ALARM.number());

        assertThat(command.out())
                .hasLineCount(1)
                .startsWith("2026-03-02T")
                .contains(" began payment:* (Payments) - ")
                .doesNotContain("ticketing://");
        assertThat(command.err()).contains("1 incident was still open");
    }

    @Test
    void anIncidentThatHasEndedStillGivesTheExitCodeOfAnAlarm() {
        RunningCommand command = replay("ended.rec", "--incidents", "--json").assertExitCode(ExitCode.ALARM.number());

        assertThat(command.out()
                        .lines()
                        .map(line ->
                                JsonMapper.shared().readTree(line).get("change").asString()))
                .containsExactly("began", "changed", "ended");
        assertThat(command.err()).contains("Every incident has ended.");
    }

    @Test
    void withoutTheOptionItPrintsTheFindings() {
        assertThat(replay("ended.rec").assertExitCode(ExitCode.ALARM.number()).out())
                .containsSubsequence("began hanging-holder", "ended hanging-holder");
        assertThat(replay("calm.rec").assertExitCode(0).out()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "calm.rec, --metrics=0, --metrics needs a server",
        "calm.rec, --link=prod, --link needs a server",
        "calm.rec, --server=127.0.0.1:1, Give a recording or --server",
        "missing.rec, --incidents, There is no file",
        "names.yaml, --incidents, recording"
    })
    void aMistakeIsAUsageError(String file, String option, String message) {
        assertThat(replay(file, option).assertExitCode(ExitCode.USAGE.number()).err())
                .contains(message);
    }
}
