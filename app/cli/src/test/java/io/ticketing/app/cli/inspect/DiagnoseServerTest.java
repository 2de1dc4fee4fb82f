package io.ticketing.app.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.operations.analysis.periods.Period;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.app.operations.testing.TestSums;
import io.ticketing.app.system.manual.ExampleFixture;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.SettingValues;
import io.ticketing.testing.TestPorts;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands that read a running server's history. A lease has to expire, so these tests wait in real time. */
@Tag("slow")
class DiagnoseServerTest {
    private static TicketingServer start(String historyMemory) {
        ServerConfig plain = ServerConfig.sandbox();
        return Servers.start(new ServerConfig(
                plain.listeners(),
                plain.observer(),
                plain.limits(),
                plain.clientToken(),
                plain.observerToken(),
                plain.log(),
                plain.tls(),
                plain.metrics(),
                SettingValues.of(ServerFlags.NONE.with(ServerSettings.HISTORY_MEMORY, historyMemory), Map.of())));
    }

    private static RunningCommand run(TicketingServer server, String... words) {
        Target target = ExampleFixture.targetOf(server);
        return new RunningCommand(
                Stream.concat(Stream.of(words), Stream.of("-s", target.clientText(), "-o", target.observerText()))
                        .toArray(String[]::new));
    }

    private static void overrunALease(TicketingServer server) {
        String token = run(server, "acquire", "job:1", "--lease", "1")
                .assertExitCode(0)
                .out()
                .strip();
        run(server, "acquire", "job:1", "--wait", "60", "--lease", "30").assertExitCode(0);
        run(server, "release", "job:1", token).assertExitCode(ExitCode.NOT_CURRENT.number());
    }

    private static void assertIsCalmAt(TicketingServer server, String moment) {
        assertThat(run(server, "diagnose", "--at", moment).assertExitCode(0).out())
                .startsWith("No trouble was found at")
                .doesNotContain("Lease overrun");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Execution(ExecutionMode.CONCURRENT)
    void problemsFromBeforeTheCommandStartedAreFound(boolean keepsHistory) {
        try (TicketingServer server = start(keepsHistory ? "16" : "0")) {
            overrunALease(server);

            RunningCommand command = run(server, "diagnose").assertExitCode(12);

            assertThat(command.out()).startsWith("Incidents that go on").contains("CRITICAL  Lease overrun");
            assertThat(command.err().contains("The server keeps no history")).isEqualTo(!keepsHistory);
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void patternsAreJudgedByTheHistoryAndChosenByTheKeyFilter() {
        try (TicketingServer server = start("16")) {
            overrunALease(server);
            run(server, "acquire", "user:7:profile", "--lease", "600").assertExitCode(0);

            assertThat(run(server, "keys", "--patterns").assertExitCode(0).out().lines())
                    .satisfiesExactly(
                            line -> assertThat(line).startsWith("PATTERN"),
                            line -> assertThat(line).startsWith("job:*").contains("1–30 s", "Too short: use"),
                            line -> assertThat(line)
                                    .startsWith("user:*:profile")
                                    .contains(" 600 s ")
                                    .containsPattern("Not enough data +Unknown$"));
            assertThat(run(server, "keys", "--patterns", "--json", "--prefix", "job")
                            .assertExitCode(0)
                            .out())
                    .startsWith("[{\"pattern\":\"job:*\",\"held\":1,")
                    .contains("\"lateReleases\":1,", "\"overlaps\":1,", "\"verdict\":\"too-short\"")
                    .doesNotContain("user");
            assertThat(run(server, "keys", "--patterns", "--csv", "--filter", "prof")
                            .assertExitCode(0)
                            .out()
                            .lines())
                    .hasSize(2)
                    .last()
                    .asString()
                    .startsWith("user:*:profile,1,");
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theAccountIsPrintedByClientAndByPattern() {
        try (TicketingServer server = start("16")) {
            run(server, "acquire", "job:1", "--lease", "600").assertExitCode(0);
            run(server, "acquire", "job:1", "--wait", "1").assertExitCode(3);

            assertThat(run(server, "keys", "--by", "client")
                            .assertExitCode(0)
                            .out()
                            .lines())
                    .satisfiesExactly(
                            line -> assertThat(line)
                                    .matches(
                                            "CLIENT +CONNECTIONS +REFUSED +REQUESTS +FAILURES +MEAN-HOLD +WAITED +CAUSED"),
                            line -> assertThat(line)
                                    .containsSubsequence("127.0.0.1", " 0 (?)", " 2 (?)", " 1 (?)", " - (?)"));
            assertThat(run(server, "keys", "--by", "pattern", "--json")
                            .assertExitCode(0)
                            .out())
                    .startsWith("[{\"pattern\":\"job:*\",\"use\":\"unknown\",\"requests\":2,\"failures\":1,");
            assertThat(run(server, "keys", "--by", "client", "--csv", "--filter", "10.9.")
                            .assertExitCode(0)
                            .out()
                            .lines())
                    .singleElement()
                    .asString()
                    .startsWith("address,connections,usualConnections,");
            assertThat(run(server, "keys", "--by", "client", "--patterns")
                            .assertExitCode(2)
                            .err())
                    .contains("Use one of them.");
            assertThat(run(server, "keys", "--by", "client", "--last", "hour")
                            .assertExitCode(0)
                            .err())
                    .containsPattern("Only .* of that time was observed.");
            assertThat(run(server, "keys", "--by", "client", "--last", "2d")
                            .assertExitCode(2)
                            .err())
                    .contains("Use 1min, 5min, hour, day, week or month.");
            assertThat(run(server, "keys", "--by", "client", "--last", "day")
                            .assertExitCode(0)
                            .err())
                    .contains("No monitor has summed up this time.");
            server.addToJournal(TestSums.steps(
                    Period.WEEK,
                    System.currentTimeMillis(),
                    40,
                    back -> back == 10 || back == 30 ? List.of(TestSums.row("job:*", back, 1, 5)) : List.of(),
                    _ -> List.of()));
            assertThat(run(server, "keys", "--by", "pattern", "--last", "7d", "--json")
                            .assertExitCode(0)
                            .out())
                    .startsWith("[{\"pattern\":\"job:*\",\"requests\":11,\"previousRequests\":31,\"failures\":1,");
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void anEarlierMomentIsDiagnosedFromTheHistory() {
        try (TicketingServer server = start("16")) {
            // The first two seconds of a history count as not yet observed.
            await().untilAsserted(() -> assertIsCalmAt(server, "+3"));
            overrunALease(server);

            await().untilAsserted(() -> assertThat(run(server, "diagnose", "--at=-1s")
                            .assertExitCode(12)
                            .out())
                    .startsWith("CRITICAL  Lease overrun"));
            assertIsCalmAt(server, "+3");
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aServerThatCannotBeSeenIsAFindingAndExitCode6() {
        String closed = TestPorts.next().toString();

        assertThat(new RunningCommand("diagnose", "--json", "-s", closed, "-o", closed)
                        .assertExitCode(6)
                        .out())
                .contains("\"kind\":\"unreachable\"");
    }
}
