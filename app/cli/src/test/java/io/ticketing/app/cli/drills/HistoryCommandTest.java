package io.ticketing.app.cli.drills;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.CommandLines;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.testing.TicketingProcess;
import io.ticketing.app.drills.results.ClientHistoryFile;
import io.ticketing.history.HistoryRecorder;
import io.ticketing.history.Operation;
import io.ticketing.history.Outcome;
import io.ticketing.history.Request;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryCommandTest {
    private static final KeySet KEY = KeySet.of(Key.of("a\u202Eb\"é"));

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final AtomicLong clock = new AtomicLong(5_000_000_000L);

    @TempDir
    Path folder;

    private Path file() {
        return folder.resolve("history.jsonl");
    }

    private int check(String... flags) {
        String[] arguments = new String[flags.length + 3];
        arguments[0] = "history";
        arguments[1] = "check";
        System.arraycopy(flags, 0, arguments, 2, flags.length);
        arguments[flags.length + 2] = file().toString();
        return CommandLines.run(new PrintWriter(out), new PrintWriter(err), arguments);
    }

    private void record(Outcome... outcomes) throws IOException {
        List<Operation> history = new ArrayList<>();
        HistoryRecorder recorder = new HistoryRecorder(() -> clock.addAndGet(1_000_000), history::add);
        for (Outcome outcome : outcomes) {
            recorder.called("c1", new Request.Acquire(KEY, -1, 0, 10_000_000)).returned(outcome);
        }
        ClientHistoryFile.write(file(), history);
    }

    @Test
    void aWrittenHistoryIsReadBackCompletely() throws IOException {
        List<Operation> operations = List.of(
                new Operation(1, "c", new Request.Acquire(KEY, -1, 0, 1), -5, 7, new Outcome.Granted(-2)),
                new Operation(2, "c", new Request.Acquire(KEY, 0, 1, 1), 0, 1, new Outcome.TimedOut()),
                new Operation(3, "c", new Request.Acquire(KEY, 0, 1, 1), 0, 1, new Outcome.Busy()),
                new Operation(4, "c", new Request.Release(KEY, -2), 0, 1, new Outcome.Released()),
                new Operation(5, "c", new Request.Release(KEY, -2), 0, 1, new Outcome.NotCurrent()),
                new Operation(6, "c", new Request.Release(KEY, -2), 0, 1, new Outcome.NothingDone()),
                Operation.open(7, "c", new Request.Release(KEY, -2), Long.MAX_VALUE - 1));
        ClientHistoryFile.write(file(), operations);

        assertThat(ClientHistoryFile.read(file()).history().operations()).isEqualTo(operations);
    }

    @Test
    void aPossibleHistoryExitsWithCode0() throws IOException {
        record(new Outcome.Granted(1), new Outcome.TimedOut(), new Outcome.Busy());

        assertThat(check()).isZero();
        assertThat(out.toString()).startsWith("3 operations: ");
    }

    @Test
    void anImpossibleHistoryExitsWithCode11AndPrintsTheViolations() throws IOException {
        record(new Outcome.Granted(1), new Outcome.Busy(), new Outcome.Granted(2));

        assertThat(check()).isEqualTo(11);
        assertThat(out.toString())
                .contains("Two holders at once. Token 2 was granted on a\\u{202E}b\"é while the lease of token 1 was")
                .contains("0.000000 s .. 0.001000 s     c1: acquire a\\u{202E}b\"é (owner 18446744073709551615, wait")
                .doesNotContain("busy");
    }

    @Test
    void slackExcusesAServerWithAFastClock() throws IOException {
        record(new Outcome.Granted(1), new Outcome.Busy(), new Outcome.Granted(2));

        assertThat(check("--slack", "10")).isZero();
    }

    @Test
    void violationsBeyondTheDisplayLimitAreCounted() throws IOException {
        Outcome[] all = new Outcome[13];
        Arrays.setAll(all, i -> new Outcome.Granted(i + 1));
        record(all);

        assertThat(check()).isEqualTo(11);
        assertThat(out.toString()).contains("Violations: 12.").endsWith("And 2 more.\n");
    }

    @Test
    void aTruncatedHistoryDoesNotPass() throws IOException {
        record(new Outcome.Granted(1), new Outcome.Granted(2));
        String text = Files.readString(file());
        Files.writeString(file(), text.substring(0, text.length() - 20));

        assertThat(check()).isEqualTo(ExitCode.UNCHECKED.number());
        assertThat(err.toString()).contains("is truncated in its last line");
    }

    @Test
    void anEmptyFileDoesNotPass() throws IOException {
        record();

        assertThat(check()).isEqualTo(ExitCode.UNCHECKED.number());
    }

    static Stream<Named<UnaryOperator<String>>> waysToSave() {
        return Stream.of(
                Named.of("without a last line end", String::strip),
                Named.of("by Notepad", text -> "\uFEFF" + text.replace("\n", "\r\n")),
                Named.of("cut later on", text -> text + "{\"id\":3,"),
                Named.of("tokens as numbers", text -> text.replaceAll("\"(\\d+)\"", "$1")),
                Named.of(
                        "newest first",
                        text -> String.join("\n", text.lines().toList().reversed())));
    }

    @ParameterizedTest
    @MethodSource("waysToSave")
    void twoHoldersAreFoundHoweverTheFileWasSaved(UnaryOperator<String> saved) throws IOException {
        record(new Outcome.Granted(1), new Outcome.Granted(2));
        Files.writeString(file(), saved.apply(Files.readString(file())));

        assertThat(check()).isEqualTo(ExitCode.VIOLATED.number());
    }

    @Test
    void joinedFilesWithTheSameIdsDoNotHideEachOther() throws IOException {
        record(new Outcome.Granted(1));
        String first = Files.readString(file());
        record(new Outcome.Granted(2));
        Files.writeString(file(), first + Files.readString(file()));

        assertThat(check()).isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString()).contains("line 3 has the id of another operation");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{",
                "7",
                "{\"id\":99999999999999999999}",
                "{\"id\":1,\"client\":\"c\",\"request\":\"release\",\"keys\":[{}]}",
                "{\"id\":\"1\"}",
                "{\"id\":1,\"client\":\"c\",\"request\":\"steal\"}",
                "{\"id\":1,\"client\":\"c\",\"request\":\"release\",\"keys\":[],\"fencingToken\":\"1\"}",
                "{\"id\":1,\"client\":\"c\",\"request\":\"release\",\"keys\":[\"a b\"],\"fencingToken\":\"1\"}",
                "{\"id\":1,\"client\":\"c\",\"request\":\"release\",\"keys\":[\"a\"],\"fencingToken\":\"x\"}",
                "{\"id\":1,\"client\":\"c\",\"request\":\"release\",\"keys\":[\"a\"],\"fencingToken\":\"1\",\"callNanos\":1,\"returnNanos\":2,\"outcome\":\"granted\"}",
                "{\"id\":1,\"client\":\"c\",\"request\":\"release\",\"keys\":[\"a\"],\"fencingToken\":\"1\",\"callNanos\":3,\"returnNanos\":2,\"outcome\":\"released\"}"
            })
    void aLineThatIsNotAnOperationIsReported(String line) throws IOException {
        record(new Outcome.Granted(1));
        Files.writeString(file(), Files.readString(file()) + line + "\n");

        assertThat(check()).isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString()).contains("history.jsonl, line 3 is not a valid operation: ");
    }

    @Test
    void aMissingFileIsNamed() {
        assertThat(check()).isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString()).contains("history.jsonl does not exist");
    }

    @Test
    @Tag("slow")
    void aHistoryTooLargeForTheHeapFailsWithAMessage() throws Exception {
        record(Collections.nCopies(300_000, new Outcome.Busy()).toArray(Outcome[]::new));
        ProcessBuilder command = TicketingProcess.of("history", "check", file().toString());
        command.environment().put("JAVA_TOOL_OPTIONS", "-Xmx24m");

        Process process = command.start();

        assertThat(process.getErrorStream())
                .asString(StandardCharsets.UTF_8)
                .contains("ticketing: The command has run out of memory", "-Xmx2g")
                .doesNotContain("\tat ");
        assertThat(process.waitFor()).isEqualTo(ExitCode.BROKEN.number());
    }
}
