package io.ticketing.app.cli.inspect;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.CommandLines;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.recording.compare.RecordingTotals;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.TimeZone;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    @BeforeEach
    void recordBoth() throws IOException {
        write("empty.rec", new EventScript(0));
        write(
                "full.rec",
                new EventScript(0)
                        .granted(1, 1, "calm")
                        .granted(2, 2, "crowded")
                        .granted(3, 3, "overdue"),
                Observed.held("calm", 1, 60 * SECOND),
                Observed.held("crowded", 2, 60 * SECOND, List.of(Observed.waiter(4, 0))),
                Observed.held("overdue", 3, 2 * SECOND));
    }

    @ParameterizedTest
    @CsvSource({
        "full.rec --prefix ca, calm",
        "full.rec --at +5 --prefix ca, calm",
        "full.rec --at +5 --contended, crowded",
        "full.rec --at +5 --expired --first 1, overdue",
        "full.rec --compare empty.rec --prefix ca, calm",
        "full.rec --compare empty.rec --at +5 --contended, crowded",
        "empty.rec --compare full.rec --at +5 --expired, overdue"
    })
    void onlyTheKeysThatWereAskedForArePrinted(String line, String key) {
        assertThat(replay(line)).isZero();
        assertThat(Stream.of("calm", "crowded", "overdue").filter(out.toString()::contains))
                .containsExactly(key);
        assertThat(err.toString()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "full.rec --contended, --contended has no effect on events",
        "full.rec --first 1, --first has no effect on events",
        "full.rec --compare empty.rec --expired, --expired has no effect on a comparison without --at",
        "full.rec --compare empty.rec --at +5 --sort waiters, --sort has no effect on a comparison"
    })
    void anOptionWithoutEffectIsNamed(String line, String warning) {
        assertThat(replay(line)).isZero();
        assertThat(err.toString()).contains(warning).hasLineCount(1);
    }

    @Test
    void aComparisonNamesTheTruncatedRecording() throws IOException {
        byte[] whole = Files.readAllBytes(folder.resolve("full.rec"));
        // Append three bytes, as if another block had been started.
        Files.write(folder.resolve("half.rec"), Arrays.copyOf(whole, whole.length + 3));

        assertThat(replay("full.rec --compare half.rec")).isZero();
        assertThat(err.toString())
                .contains("half.rec: The recording is truncated")
                .doesNotContain("full.rec");
    }

    @Test
    void aComparisonNamesTheMissingRecording() {
        assertThat(replay("full.rec --compare none.rec")).isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString()).contains("There is no file " + folder.resolve("none.rec"));
    }

    @Test
    void keysOfATimeWhenNothingWasSeenComeWithAWarning() throws IOException {
        long[] now = {0};
        try (Recorder recorder = Recorder.create(
                folder.resolve("cut.rec"), 1_000_000, () -> now[0], () -> Instant.EPOCH.plusNanos(now[0]))) {
            recorder.accept(HostPort.DEFAULT, new Signal.Connected(HostPort.DEFAULT, Welcome.getDefaultInstance()));
            recorder.accept(HostPort.DEFAULT, new Signal.Snapshot(List.of(), 0, 0));
            for (now[0] = 2 * SECOND; now[0] < 30 * SECOND; now[0] += 20 * SECOND) {
                recorder.accept(HostPort.DEFAULT, new Signal.Lost(HostPort.DEFAULT, Problem.verbatim("Gone."), now[0]));
            }
        }

        assertThat(replay("cut.rec --at +1")).isZero();
        assertThat(err.toString()).isEmpty();
        assertThat(replay("cut.rec --at +20")).isZero();
        assertThat(err.toString()).contains("cut.rec has no data from the server");
        assertThat(replay("cut.rec --compare full.rec --at +20")).isZero();
        assertThat(err.toString()).contains("full.rec has no data from the server");
    }

    @Test
    void aKeyBeyondThoseThatOneRecordingCountsIsNotShownAsGone() throws IOException {
        EventScript many = new EventScript(0);
        IntStream.rangeClosed(1, RecordingTotals.MAX_KEYS).forEach(i -> many.granted(i, i, "order:" + i));
        write("many.rec", many.granted(1, 1, "calm"));

        assertThat(replay("full.rec --compare many.rec --prefix calm")).isZero();
        assertThat(out.toString()).doesNotContain("calm");
        assertThat(err.toString()).contains("many.rec has more than 10000 keys");
    }

    @Test
    void aComparisonCannotBePrintedAsCsv() {
        assertThat(replay("full.rec --compare empty.rec --csv")).isEqualTo(ExitCode.USAGE.number());
    }

    @Test
    void aNegativeCountIsAUsageError() {
        assertThat(replay("full.rec --at +5 --first -1")).isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString()).contains("--first must be a positive count, or 0 for all keys, not -1.");
    }

    /** Berlin's clocks go back at 01:00 UTC. Each key is named after the minute in which it is held. */
    @ParameterizedTest
    @CsvSource({
        "20, 40, minute-30, ''",
        "80, 100, minute-90, ''",
        "20, 100, minute-30, 'For the second, use --at 2026-10-25T01:30:10Z.'"
    })
    void aTimeInTheRepeatedHourMeansTheOccurrenceThatWasRecorded(
            int fromMinute, int toMinute, String key, String warning) throws IOException {
        Instant midnight = Instant.parse("2026-10-25T00:00:00Z");
        long[] now = {fromMinute * 60L * SECOND};
        try (Recorder recorder = Recorder.create(
                folder.resolve("night.rec"), 1_000_000, () -> now[0], () -> midnight.plusNanos(now[0]))) {
            for (int minute = fromMinute; minute <= toMinute; minute++) {
                now[0] = minute * 60L * SECOND;
                ReportedKey held = Observed.held("minute-" + minute, minute, now[0] + 60 * SECOND);
                recorder.accept(HostPort.DEFAULT, new Signal.Snapshot(List.of(held), 1, now[0]));
            }
        }
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
        try {
            assertThat(replay("night.rec --at 2026-10-25T02:30:10")).isZero();
        } finally {
            TimeZone.setDefault(before);
        }

        assertThat(out.toString()).contains(key);
        assertThat(err.toString()).contains(warning);
        assertThat(err.toString().contains("occurs twice")).isEqualTo(!warning.isEmpty());
    }

    private int replay(String line) {
        String[] arguments = Stream.of(("replay " + line).split(" "))
                .map(word -> word.endsWith(".rec") ? folder.resolve(word).toString() : word)
                .toArray(String[]::new);
        return CommandLines.run(new PrintWriter(out), new PrintWriter(err), arguments);
    }

    private void write(String name, EventScript happened, ReportedKey... keys) throws IOException {
        long[] now = {0};
        try (Recorder recorder =
                Recorder.create(folder.resolve(name), 1_000_000, () -> now[0], () -> Instant.EPOCH.plusNanos(now[0]))) {
            recorder.accept(HostPort.DEFAULT, new Signal.Snapshot(List.of(keys), keys.length, 0));
            recorder.accept(HostPort.DEFAULT, new Signal.Events(happened.take(), 0));
            now[0] = 10 * SECOND;
            recorder.accept(HostPort.DEFAULT, new Signal.Heard());
        }
    }
}
