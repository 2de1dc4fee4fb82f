package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class CommandLinesTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private TicketingServer server;

    @BeforeEach
    void start() {
        LockLimits oneWaiter = new LockLimits(1, 1, 3, 100, 100);
        server = Servers.start(ServerConfig.sandbox().withLimits(oneWaiter));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cluster --nodes 4",
                "cluster --port 65400",
                "drill --repeat 0",
                "drill --workers 0",
                "drill --keys 0",
                "drill --seconds 0",
                "drill --fault cut-link --between 1,n1",
                "drill --fault cut-link --between 0,3",
                "drill --fault slow-network --delay 100"
            })
    void anImpossibleClusterOrDrillIsAUsageErrorAndNotABug(String line) {
        assertThat(run(out, line.split(" "))).isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString()).startsWith("ticketing: ").contains(", not ").hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sigkill", "pause", "cut-peers", "cut-link", "slow-network"})
    void aDrillOnAnAttachedClusterRefusesFaultsOtherThanATransfer(String fault) {
        assertThat(run(out, "drill", "--attach", "127.0.0.1:1,127.0.0.1:2,127.0.0.1:3", "--fault", fault))
                .isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString())
                .startsWith("ticketing: --fault " + fault + " works only on a cluster that the drill starts itself")
                .hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"drill --delay 20ms", "drill --fault slow-network --between 0,1"})
    void aDetailOfAnotherFaultIsRefused(String line) {
        assertThat(run(out, line.split(" "))).isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString()).contains("applies only to --fault");
    }

    @Test
    void anImpossibleSizeIsReportedBeforeTheLinkThatItLacks() {
        assertThat(run(out, "drill", "--nodes", "1", "--fault", "cut-link", "--between", "0,1"))
                .isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString()).contains("must have 3 or 5 nodes");
    }

    @Test
    void anUnknownFaultIsReportedWithTheValidOnes() {
        assertThat(run(out, "drill", "--fault", "fire")).isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString()).contains("There is no fault fire", "cut-peers", "by-hand");
    }

    @Test
    void acquirePrintsTheTokenAndReleaseAcceptsIt() {
        assertThat(onServer("acquire", "order:42")).isZero();
        String token = out.toString().strip();
        assertThat(token).isEqualTo("1");

        assertThat(onServer("release", "order:42", token)).isZero();
        assertThat(onServer("release", "order:42", token)).isEqualTo(ExitCode.NOT_CURRENT.number());
        assertThat(err.toString()).contains("nothing was released");
    }

    @Test
    void aHeldKeyTimesOutWithExitCode3() {
        onServer("acquire", "order:42");

        assertThat(onServer("acquire", "order:42")).isEqualTo(ExitCode.TIMED_OUT.number());
    }

    @Test
    void aFullServerIsBusyWithExitCode4() {
        onServer("acquire", "a");
        onServer("acquire", "b");
        onServer("acquire", "c");

        assertThat(onServer("acquire", "d")).isEqualTo(ExitCode.BUSY.number());
    }

    @Test
    @Tag("slow")
    void aTimedRecordingThatNeverReachedItsServerExitsWithNoConnection(@TempDir Path empty) {
        leaveClosedPorts();

        assertThat(onServer(
                        "record", "--seconds", "1", empty.resolve("none.rec").toString()))
                .isEqualTo(ExitCode.NO_CONNECTION.number());
        assertThat(err.toString()).contains("No server was reached");
    }

    @Test
    @Tag("slow")
    void aRecordingNamesTheEarlierFileThatItWillReplace(@TempDir Path recordings) throws IOException {
        Path older = Files.writeString(recordings.resolve("monday.rec.1"), "of last week");
        leaveClosedPorts();

        onServer("record", "--seconds", "1", recordings.resolve("monday.rec").toString());

        assertThat(err.toString()).contains(older + " is not part of this recording");
        assertThat(older).hasContent("of last week");
    }

    @Test
    @Tag("slow")
    void anUnreachableServerExitsWithNoConnection() {
        leaveClosedPorts();

        assertThat(onServer("acquire", "order:42")).isEqualTo(ExitCode.NO_CONNECTION.number());
        assertThat(onServer("keys")).isEqualTo(ExitCode.NO_CONNECTION.number());
        assertThat(err.toString()).contains("Nothing listens on");
    }

    @Test
    void keysPrintsHeldKeysEscapedAsTextAndExactAsJson() {
        onServer("acquire", "tab\there", "--owner", "0xff");
        out.getBuffer().setLength(0);
        assertThat(onServer("keys")).isZero();
        assertThat(out.toString()).contains("tab\\there").contains("held");

        out.getBuffer().setLength(0);
        assertThat(onServer("keys", "--json", "--first", "5", "--sort", "waiters"))
                .isZero();
        JsonNode key = json(out.toString()).get(0);
        assertThat(key.get("key").asString()).isEqualTo("tab\there");
        assertThat(key.get("owner").asString()).isEqualTo("255");
        assertThat(key.get("fencingToken").asString()).isEqualTo("1");
    }

    @Test
    void aLongKeyIsPrintedInFull() {
        String key = "eu-west/payments/settlement/".repeat(4) + "customer-1002";
        onServer("acquire", key);

        assertThat(onServer("keys")).isZero();
        assertThat(out.toString()).contains(key + " held");
    }

    @Test
    void aKeyWithANulAndATabIsNamedAsItIsPrinted() {
        String printed = "a\\u{0}\\tb";
        onServer("acquire", "a\0\tb");
        onServer("keys", "--escaped", "--prefix", "a\\u{0}");
        assertThat(out.toString()).contains(printed);

        assertThat(onServer("release", printed, "1")).isEqualTo(ExitCode.NOT_CURRENT.number());
        assertThat(err.toString()).contains("add --escaped");
        assertThat(onServer("release", printed, "1", "--escaped")).isZero();
        assertThat(onServer("acquire", "--escaped", printed)).isZero();
        assertThat(onServer("force-release", "--escaped", printed, "--yes", "--token", "2"))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "acquire %s",
                "release %s 1",
                "force-release %s --dry-run",
                "force-release --prefix %s --dry-run",
                "keys --prefix %s",
                "keys --filter %s"
            })
    void anInvisibleCharacterInAKeyCausesOneWarning(String line) {
        String[] words = line.formatted("order:1\u200B").split(" ", -1);

        onServer(words[0], Arrays.copyOfRange(words, 1, words.length));

        assertThat(err.toString()).containsOnlyOnce("ends with an invisible character (U+200B)");
        assertThat(out.toString()).doesNotContain("invisible");
    }

    @Test
    void aBackslashThatAScriptPassesStaysABackslash() {
        assertThat(onServer("acquire", "C:\\temp", "--json")).isZero();
        assertThat(json(out.toString()).get("key").asString()).isEqualTo("C:\\temp");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void acquireAsJsonKeepsAllSixtyFourBits() {
        assertThat(onServer("acquire", "k", "--owner", "18446744073709551615", "--json"))
                .isZero();

        assertThat(json(out.toString()).get("owner").asString()).isEqualTo("18446744073709551615");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The test runs a POSIX command.")
    void aCommandRunsWhileTheLockIsHeldAndItIsReleasedAfter() {
        assertThat(onServer("acquire", "k", "--", "true")).isZero();
        assertThat(onServer("acquire", "k")).isZero();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The test runs a POSIX command.")
    void aFailingCommandExitsWithCode9AndItsLockIsReleased() {
        assertThat(onServer("acquire", "k", "--", "false")).isEqualTo(ExitCode.COMMAND_FAILED.number());
        assertThat(err.toString()).contains("false exited with code 1");
        assertThat(onServer("acquire", "k", "--", "/no/such/command")).isEqualTo(ExitCode.USAGE.number());
        assertThat(onServer("acquire", "k")).isZero();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The test runs a POSIX command.")
    @Tag("slow")
    void aCommandThatOutlivesItsLeaseWarnsAndExitsWithNotCurrentIfAnotherGotTheLock(@TempDir Path folder)
            throws IOException {
        Path busy = Files.createFile(folder.resolve("busy"));
        String work = "while [ -e '" + busy + "' ]; do sleep 0.1; done";
        String observer = "--observer=" + server.observerAddress().orElseThrow();
        try (RunningCommand outlived = new RunningCommand(
                "acquire", "k", "-s", address(), observer, "--wait", "60", "--lease", "1", "--", "sh", "-c", work)) {
            await().untilAsserted(() ->
                    assertThat(outlived.err()).contains("The lease of 1 s has ended while sh is still running"));
            assertThat(onServer("acquire", "k", "--wait", "60")).isZero();

            Files.delete(busy);
            outlived.assertExitCode(ExitCode.NOT_CURRENT.number());
            assertThat(outlived.err()).contains("sh ran and exited with code 0");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The test runs a POSIX command.")
    void onlyTheGuardedCommandsOutputIsPrinted() {
        onServer("acquire", "k", "--", "true");

        assertThat(out.toString()).isEmpty();
    }

    @Test
    void aForceReleaseWithAStaleTokenFailsWithoutAskingForConfirmation() {
        onServer("acquire", "k");

        assertThat(onServer("force-release", "k", "--token", "99")).isEqualTo(ExitCode.NOT_CURRENT.number());
        assertThat(err.toString()).contains("holds k now with token 1").doesNotContain("Type yes");
    }

    @Test
    void aForceReleaseNeverReleasesAHolderOtherThanTheOneSeen() {
        onServer("acquire", "k");

        assertThat(onServer("force-release", "k", "--yes", "--token", "99")).isEqualTo(ExitCode.NOT_CURRENT.number());
        assertThat(err.toString()).contains("nothing was released").contains("holds k now with token 1");
        assertThat(onServer("force-release", "k", "--yes", "--token", "1")).isZero();
        assertThat(out.toString()).contains("released k; nobody holds it now");
    }

    @Test
    void aForceReleaseWithoutTheSeenTokenIsRefused() {
        assertThat(onServer("force-release", "k", "--yes")).isEqualTo(ExitCode.USAGE.number());
        assertThat(onServer("force-release", "k", "--yes", "--token", "5")).isEqualTo(ExitCode.NOT_CURRENT.number());
    }

    @Test
    void aForceReleaseOfAKeyInASetReleasesTheWholeSetOverWire04() {
        server.close();
        server = bothWires();
        Key a = Key.of("a");
        Key b = Key.of("b");
        try (NettyTicketingClient client = Servers.client(server)) {
            client.acquire(new AcquireRequest(KeySet.of(a, b), 0, 30, 1)).join();

            assertThat(onServer("force-release", "a", "--yes", "--token", "1")).isZero();
            assertThat(client.acquire(new AcquireRequest(KeySet.of(b), 0, 30, 2))
                            .join())
                    .isEqualTo(new AcquireOutcome.Granted(2));
        }
    }

    /**
     * Replaces the server with a stopped one, so that its addresses refuse connections. Its ports are not chosen by the
     * operating system, which could give them to another test's server.
     */
    private void leaveClosedPorts() {
        server.close();
        server = Servers.start(new ServerConfig(
                List.of(new Listener(WireVersion.V0_3, TestPorts.next())),
                Optional.of(TestPorts.next()),
                LockLimits.DEFAULT,
                ClientToken.NONE));
        server.close();
    }

    private static TicketingServer bothWires() {
        HostPort free = new HostPort("127.0.0.1", 0);
        ServerConfig sandbox = ServerConfig.sandbox();
        ServerConfig config = new ServerConfig(
                List.of(new Listener(WireVersion.V0_4, free), new Listener(WireVersion.V0_3, free)),
                Optional.of(free),
                sandbox.limits(),
                sandbox.clientToken());
        return Servers.start(config);
    }

    @Test
    void keysCanBePrintedAsCsv() {
        onServer("acquire", "=1+1", "--lease", "60");
        out.getBuffer().setLength(0);
        assertThat(onServer("keys", "--csv")).isZero();
        assertThat(out.toString().split("\r\n"))
                .hasSizeGreaterThanOrEqualTo(2)
                .anyMatch(line -> line.startsWith("key,state,fencingToken,owner,"))
                .anyMatch(line -> line.startsWith("'=1+1,held,"));
    }

    @Test
    void watchPrintsEventsAsJsonLines() {
        String observer = server.observerAddress().orElseThrow().toString();
        RunningCommand watch = new RunningCommand("watch", "--events", "--json", "-s", address(), "-o", observer);
        try (watch) {
            await().until(() -> onServer("acquire", "w") != 0 && watch.out().contains("TIMED_OUT"));
        }

        List<JsonNode> events = watch.out().lines().map(CommandLinesTest::json).toList();
        assertThat(events)
                .anyMatch(event -> event.path("event").asString().equals("TIMED_OUT")
                        && event.path("row").asString().equals("A3"));
    }

    @Test
    @Tag("slow")
    void aRecordingIsReadWithoutTheServer(@TempDir Path folder) {
        String file = folder.resolve("a.rec").toString();
        onServer("acquire", "recorded");
        CompletableFuture<Integer> recording =
                CompletableFuture.supplyAsync(() -> onServer("record", "--seconds", "4", file));
        await().until(() -> err.toString().contains("recording "));
        onServer("acquire", "meanwhile");
        assertThat(recording.join()).isZero();
        server.close();
        out.getBuffer().setLength(0);

        assertThat(run(out, "replay", file, "--json")).isZero();
        assertThat(out.toString().lines().map(CommandLinesTest::json))
                .anyMatch(event -> event.path("event").asString().equals("GRANTED"));
        out.getBuffer().setLength(0);
        assertThat(run(out, "replay", file, "--csv")).isZero();
        assertThat(out.toString()).startsWith("time,event,row,").contains(",GRANTED,A1,,recorded,");
        out.getBuffer().setLength(0);
        assertThat(run(out, "replay", file, "--at", "+3")).isZero();
        assertThat(out.toString()).contains("recorded").contains("held");
        assertThat(run(out, "replay", file, "--at", "+9999")).isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString()).contains("is outside the recording");
        String end = err.toString().replaceFirst("(?s).* to \\S+T(\\S+Z).*", "$1");
        for (String time : List.of("+3,0 s", "-1ms", end)) {
            out.getBuffer().setLength(0);
            assertThat(run(out, "replay", file, "--at", time)).isZero();
            assertThat(out.toString()).contains("recorded");
        }
        out.getBuffer().setLength(0);
        assertThat(run(out, "replay", file, "--compare", file)).isZero();
        assertThat(out.toString())
                .containsPattern("grants +1, 0\\.\\d\\d/s +1, ")
                .containsPattern("(?m)^meanwhile +1 ")
                .doesNotContainPattern("(?m)^recorded ");
        out.getBuffer().setLength(0);
        assertThat(run(out, "replay", file, "--compare", file, "--json")).isZero();
        assertThat(json(out.toString()).path("second").path("grants").asInt()).isOne();
        out.getBuffer().setLength(0);
        assertThat(run(out, "replay", file, "--compare", file, "--at", "+3", "--json"))
                .isZero();
        assertThat(out.toString()).isEqualToIgnoringNewLines("[]");
        assertThat(run(out, "record", file)).isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString()).contains("already exists and was not changed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "replay /no/such/file.rec",
                "replay /dev/null",
                "replay x.rec --speed 1000",
                "record --limit 0 x.rec",
                "nonsense",
                "acquire",
                "acquire a~b",
                "acquire k --wait x",
                "acquire k --wait 70000",
                "acquire k --lease 0",
                "acquire k --owner -1",
                "release k",
                "release k token",
                "acquire k\\x --escaped",
                "keys --server host:99999",
                "keys --sort sideways",
                "keys --json --csv",
                "watch --csv --fail-if node-down",
                "keys --filter /(/",
                "serve --listen 0.9=127.0.0.1:1",
                "serve --listen 0.3=0.0.0.0:0",
                "serve --config /no/such/file.yaml",
            })
    void aWrongCommandLinePrintsOneLineAndExitsWithCode2(String line) {
        List<String> arguments = new ArrayList<>(line.isEmpty() ? List.of() : List.of(line.split(" ")));
        // A tilde represents a space that would be quoted in a shell.
        arguments.replaceAll(argument -> argument.replace('~', ' '));
        if (line.startsWith("acquire k") || line.startsWith("keys --filter")) {
            arguments.addAll(server());
        }

        assertThat(run(out, arguments.toArray(String[]::new))).isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString().lines()).singleElement().asString().startsWith("ticketing: ");
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void aPortInUsePrintsOneLineAndExitsWithCode2() throws Exception {
        try (ServerSocket taken = new ServerSocket(0)) {
            int code = run(
                    out,
                    "serve",
                    "--listen",
                    "0.3=127.0.0.1:" + taken.getLocalPort(),
                    "--observer",
                    "off",
                    "--in-memory");

            assertThat(code).isEqualTo(ExitCode.USAGE.number());
            assertThat(err.toString().lines()).singleElement().asString().contains("in use");
        }
    }

    @Test
    void aBadConfigurationFileIsNamedWithItsLine(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("server.yaml"), "listen:\n  - 0.3=127.0.0.1:5225\nobsever: off\n");

        assertThat(run(out, "serve", "--config", file.toString())).isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString()).contains("server.yaml:3").contains("observer");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "serve",
                "demo",
                "console",
                "keys",
                "watch",
                "record",
                "replay",
                "acquire",
                "release",
                "force-release"
            })
    void everyCommandHasHelpWithExamples(String command) {
        assertThat(run(out, command, "--help")).isZero();
        assertThat(out.toString()).contains("Example").contains("ticketing " + command);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--server 127.0.0.1:1,1 | given twice",
                "--server 127.0.0.1:1,2 --observer 3,3 | given twice",
                "--server 127.0.0.1:1,2,3,4,5,6 | at most 5 nodes",
                "--server 127.0.0.1:65500 | above 65535"
            })
    void theConsoleSaysWhyItCannotUseTheAddresses(String options, String reason) {
        assertThat(run(out, ("console " + options).split(" "))).isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString()).contains(reason);
    }

    @Test
    void theVersionIsPrinted() {
        assertThat(run(out, "--version")).isZero();
        assertThat(out.toString()).startsWith("ticketing ");
    }

    private String address() {
        return server.addresses().getFirst().address().toString();
    }

    private List<String> server() {
        return List.of("--server", address());
    }

    /**
     * Runs the command against the test's server. The options come first, because everything after -- belongs to the
     * user's command.
     */
    private int onServer(String command, String... arguments) {
        List<String> all = new ArrayList<>(List.of(command, "--server", address()));
        server.observerAddress().ifPresent(observer -> all.addAll(List.of("--observer", observer.toString())));
        all.addAll(List.of(arguments));
        return run(out, all.toArray(String[]::new));
    }

    private int run(StringWriter to, String... arguments) {
        return CommandLines.run(new PrintWriter(to, true), new PrintWriter(err, true), arguments);
    }

    private static JsonNode json(String text) {
        return new ObjectMapper().readTree(text);
    }
}
