package io.ticketing.app.cli.inspect.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.inspect.ConsoleLinks;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.cli.testing.TicketingProcess;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Judges;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.testing.FaultyProxy;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.ConnectException;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the monitor against real servers. Leases must expire and refusals be retried, so these tests wait in real time. */
@Tag("slow")
class MonitorCommandTest {
    private final HostPort clients = TestPorts.next();
    private final HostPort observers = TestPorts.next();
    private final HostPort metrics = TestPorts.next();

    @TempDir
    private Path folder = Path.of("");

    private TicketingServer serve(String observerToken) {
        return serve(observerToken, clients, observers);
    }

    private static TicketingServer serve(String observerToken, HostPort clients, HostPort observers) {
        ServerConfig plain = ServerConfig.sandbox();
        return Servers.start(new ServerConfig(
                List.of(new Listener(WireVersion.V0_3, clients)),
                Optional.of(observers),
                plain.limits(),
                plain.clientToken(),
                ObserverToken.of(observerToken),
                plain.log(),
                plain.tls(),
                plain.metrics(),
                plain.settings()));
    }

    private String[] monitor(String... options) {
        return Stream.concat(
                        Stream.of("monitor", "-s", "" + clients, "-o", "" + observers, "--metrics", "" + metrics),
                        Stream.of(options))
                .toArray(String[]::new);
    }

    private String page(String path) throws IOException {
        try (InputStream body = URI.create("http://" + metrics + path)
                .toURL()
                .openConnection(Proxy.NO_PROXY)
                .getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns the first page of metrics that has this line. */
    private String awaitMetric(String line) {
        return await().ignoreException(ConnectException.class)
                .until(() -> page("/metrics"), text -> text.contains(line));
    }

    /** The first holder is no command, because a command gives up a short lease if it was paused for half of it. */
    private void overrunALease() {
        KeySet job = KeySet.of(Key.of("job:1"));
        try (TicketingClient late = Servers.client(clients)) {
            AcquireOutcome.Granted grant = (AcquireOutcome.Granted)
                    late.acquire(new AcquireRequest(job, 0, 1, 1)).join();
            new RunningCommand("acquire", "job:1", "--wait", "60", "--lease", "600", "-s", "" + clients)
                    .assertExitCode(0);
            assertThat(late.release(new ReleaseRequest(job, grant.fencingToken()))
                            .join())
                    .isInstanceOf(ReleaseOutcome.NotCurrent.class);
        }
    }

    private Path names() throws IOException {
        return Files.writeString(
                folder.resolve("names.yaml"),
                "- {service: batch, prefix: 'job:', team: Night, contact: Ida, runbook: wiki.example.org/batch}");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theFirstReportThatClaimsToSeeTheServerHasTheFindingsOfItsHistory() throws IOException {
        try (TicketingServer _ = serve("")) {
            overrunALease();

            try (RunningCommand command = new RunningCommand(monitor("--names", "" + names(), "--link", "prod eu"))) {
                assertThat(awaitMetric("ticketing_monitor_observing 1"))
                        .containsPattern(
                                "ticketing_finding\\{kind=\"lease-overrun\",severity=\"critical\",.*team=\"Night\"")
                        .contains("link=\"ticketing://prod%20eu?key=job:1&at=");
                assertThat(page("/findings"))
                        .containsPattern("^Incidents that go on:\\s+OPEN .* job:\\*\\s+Team: +Night")
                        .contains("CRITICAL  Lease overrun");
                assertThat(command.out()).hasLineCount(1).contains("CRITICAL began lease-overrun");
                assertThatReadersWithoutATableHaveTheMonitors();
            }
        }
    }

    private void assertThatReadersWithoutATableHaveTheMonitors() throws IOException {
        Path own = Files.writeString(folder.resolve("own.yaml"), "- {service: mine, prefix: other}");
        String recording = folder.resolve("a.rec").toString();

        assertThat(read(12, "diagnose")).contains("batch · Night · Ida · https://wiki.example.org/batch");
        assertThat(read(0, "journal", "--json")).contains("Contact\":\"Ida\"");
        assertThat(read(12, "diagnose", "--names", "" + own)).doesNotContain("Ida");
        read(0, "record", recording, "--seconds", "1");
        assertThat(new RunningCommand("replay", recording, "--csv")
                        .assertExitCode(0)
                        .out())
                .contains("batch,Night,Ida");
    }

    private String read(int exitCode, String... command) {
        return new RunningCommand(Stream.concat(Stream.of(command), Stream.of("-s", "" + clients, "-o", "" + observers))
                        .toArray(String[]::new))
                .assertExitCode(exitCode)
                .out();
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theClientAddressIsLearnedFromAServerThatStartsLater() throws IOException {
        try (RunningCommand command = new RunningCommand("monitor", "-o", "" + observers, "--metrics", "" + metrics)) {
            awaitMetric("kind=\"unreachable\"");
            assertThat(command.err()).contains("monitoring " + observers);

            try (TicketingServer _ = serve("")) {
                await().until(() -> command.err().contains("monitoring " + clients));
                overrunALease();

                assertThat(awaitMetric("kind=\"lease-overrun\"")).contains("link=\"ticketing://" + clients);
            }
        }
    }

    /** Returns what the monitor has logged once it observes. The proxy passes its connections to these ports in turn. */
    private String errorsBehindProxy(HostPort... ports) throws IOException {
        try (TicketingServer _ = serve("");
                FaultyProxy proxy = FaultyProxy.onPort(TestPorts.next().port(), List.of(ports));
                RunningCommand command = new RunningCommand(
                        "monitor", "-s", "" + clients, "-o", "" + proxy.address(), "--metrics", "" + metrics)) {
            awaitMetric("ticketing_monitor_observing 1");
            return command.err();
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void anotherServerAtItsAddressIsMonitoredAndGetsNoEntryOfTheFirst() throws IOException {
        HostPort otherClients = TestPorts.next();
        HostPort otherObservers = TestPorts.next();
        HostPort forwarded = TestPorts.next();
        try (TicketingServer _ = serve("", otherClients, otherObservers);
                TicketingServer _ = serve("");
                RunningCommand command =
                        new RunningCommand("monitor", "-s", "" + clients, "-o", "" + forwarded, "--incidents")) {
            // Only a server that has run beside the first for some seconds cannot be its restart.
            long oldEnoughNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
            try (FaultyProxy _ = FaultyProxy.onPort(forwarded.port(), List.of(observers))) {
                overrunALease();
                await().until(() -> command.out().contains("began") && System.nanoTime() - oldEnoughNanos > 0);
            }
            try (FaultyProxy _ = FaultyProxy.onPort(forwarded.port(), List.of(otherObservers))) {
                await().until(() -> command.out().contains("ended"));

                assertThat(command.err()).containsOnlyOnce("Monitoring that server from now on.");
                assertThat(journalOf(clients, observers)).contains("job:");
                assertThat(journalOf(otherClients, otherObservers)).doesNotContain("job:");
            }
        }
    }

    private static String journalOf(HostPort clients, HostPort observers) {
        return new RunningCommand("journal", "-s", "" + clients, "-o", "" + observers)
                .assertExitCode(0)
                .out();
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aHistoryThatBreaksOffIsReadAgain() throws IOException {
        assertThat(errorsBehindProxy(observers, TestPorts.next(), observers, observers))
                .containsOnlyOnce("history could not be read. Trying again.")
                .doesNotContain("warning");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aHistoryThatNeverArrivesDoesNotKeepTheMonitorBlind() throws IOException {
        assertThat(errorsBehindProxy(observers, TestPorts.next()))
                .contains("Trying again.", "warning: The server's history could not be read");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void afterAnInternalErrorTheHistoryIsReadAgainAndNoFindingEnds() {
        StringWriter log = new StringWriter();
        Printer printer = new Printer(new PrintWriter(log), false);
        Target target = new Target("", clients, observers);
        AtomicBoolean isBroken = new AtomicBoolean();
        // Names that declare null make the analysis fail.
        NameLookup names = (NameLookup) java.lang.reflect.Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {NameLookup.class},
                (_, method, arguments) -> method.getName().equals("declared") && isBroken.getAndSet(false)
                        ? null
                        : method.invoke(NameTable.EMPTY, arguments));
        try (TicketingServer _ = serve("");
                Monitor monitor = new Monitor(
                        new Monitor.Setup(
                                Judges.ofOperator(),
                                target,
                                Optional::empty,
                                Optional::empty,
                                List.of(),
                                Optional.empty(),
                                names,
                                Optional::empty),
                        ConsoleLinks.of(target),
                        new FindingLog(printer),
                        printer)) {
            overrunALease();
            await().pollInSameThread().until(monitor::awaitReport, MonitorReport::isObserving);

            isBroken.set(true);
            // With assertions enabled, the analysis throws after it has stopped.
            assertThatExceptionOfType(AssertionError.class).isThrownBy(monitor::awaitReport);
            assertThat(monitor.report().isObserving()).isFalse();

            MonitorReport again = await().pollInSameThread().until(monitor::awaitReport, MonitorReport::isObserving);
            assertThat(again.faults()).isEmpty();
            assertThat(again.findings()).hasSize(1);
            assertThat(log.toString())
                    .containsOnlyOnce("history again")
                    .containsOnlyOnce("began lease-overrun")
                    .doesNotContain("ended");
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void diagnoseTakesTheSameNamesAndGivesTheLink() throws IOException {
        try (TicketingServer _ = serve("")) {
            overrunALease();

            assertThat(new RunningCommand("diagnose", "-s", "" + clients, "-o", "" + observers, "--names", "" + names())
                            .assertExitCode(ExitCode.ALARM.number())
                            .out())
                    .contains(
                            "Contact: batch",
                            "ticketing console ticketing://" + clients + "/observer=",
                            "/key=job:1/at=");
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aRefusedJournalIsToldOnceAndChangesNoPage() throws IOException {
        Path token = Files.writeString(folder.resolve("token"), "observer");
        try (TicketingServer _ = serve("observer");
                RunningCommand command = new RunningCommand(monitor("--observer-token-file", "" + token))) {
            awaitMetric("lost=\"journal\"");
            overrunALease();

            assertThat(awaitMetric("kind=\"lease-overrun\"")).contains("ticketing_monitor_observing 1");
            assertThat(page("/health/live")).contains("cannot write the server's journal");
            assertThat(command.err()).containsOnlyOnce("This server has no monitor token");
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void itOutlastsAWrongTokenARestartAndAChangedToken() throws IOException {
        Path token = Files.writeString(folder.resolve("token"), "wrong");
        try (RunningCommand command = new RunningCommand(monitor("--observer-token-file", "" + token))) {
            try (TicketingServer _ = serve("first")) {
                await().until(() -> command.err().contains("The observer token is wrong"));
                assertThat(awaitMetric("kind=\"unreachable\""))
                        .contains(
                                "ticketing_monitor_observing 0", "lost=\"sight\",reason=\"The observer token is wrong");
                Files.writeString(token, "first");
                awaitMetric("ticketing_monitor_observing 1");
                assertThat(command.err()).doesNotContain("history");
            }
            awaitMetric("ticketing_monitor_observing 0");

            Files.writeString(token, "second");
            try (TicketingServer _ = serve("second")) {
                awaitMetric("ticketing_monitor_observing 1");
            }
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void lostNamesShowWithTheirReasonButNeedNoRestart() throws IOException {
        Path names = names();
        try (TicketingServer _ = serve("");
                RunningCommand command = new RunningCommand(monitor("--names", "" + names))) {
            awaitMetric("ticketing_monitor_observing 1");
            Files.writeString(names, "");

            assertThat(awaitMetric("ticketing_monitor_names_valid 0")).contains("lost=\"names\"");
            assertThat(List.of(page("/findings"), page("/health/live"), command.err()))
                    .allMatch(text -> text.contains("names no service any more"));
        }
    }

    /** Starts a monitor whose reader has died, and gives it something to print. */
    private Process startWithoutReader(String... arguments) throws IOException {
        overrunALease();
        Process process = TicketingProcess.of(arguments)
                .redirectError(folder.resolve("errors").toFile())
                .start();
        process.getInputStream().close();
        return process;
    }

    @Test
    void aLostOutputShowsWithItsReasonAndFailsTheHealthCheck() throws IOException {
        try (TicketingServer _ = serve("")) {
            Process process = startWithoutReader(monitor());
            try {
                assertThat(awaitMetric("lost=\"output\"")).contains("standard output cannot be written: ");
                assertThat(page("/findings")).contains("lines reach nobody");
                assertThatIOException().isThrownBy(() -> page("/health/live")).withMessageContaining("503");
            } finally {
                process.destroyForcibly();
            }
        }
    }

    @Test
    void aMonitorWithoutAPortExitsWhenItsOutputIsLost() throws IOException {
        try (TicketingServer _ = serve("")) {
            Process process = startWithoutReader("monitor", "-s", "" + clients, "-o", "" + observers, "--incidents");
            try {
                assertThat(process.onExit()).succeedsWithin(RunningCommand.TIMEOUT);
                assertThat(process.exitValue()).isEqualTo(ExitCode.USAGE.number());
                assertThat(folder.resolve("errors")).content().containsOnlyOnce("lines reach nobody");
            } finally {
                process.destroyForcibly();
            }
        }
    }

    @Test
    void itNeedsNoHomeFolderAndEndsWithCode0AtSigterm() throws Exception {
        ProcessBuilder builder = TicketingProcess.of(monitor())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile());
        List.of("HOME", "XDG_CONFIG_HOME", "XDG_STATE_HOME")
                .forEach(name -> builder.environment()
                        .put(name, folder.resolve("missing").toString()));
        try (TicketingServer _ = serve("")) {
            Process process = builder.start();
            try {
                awaitMetric("ticketing_monitor_observing 1");
                process.toHandle().destroy();
                assertThat(process.onExit()).succeedsWithin(RunningCommand.TIMEOUT);
                assertThat(process.exitValue()).isZero();
            } finally {
                process.destroyForcibly();
            }
        }
        assertThat(folder.resolve("missing")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "--names, missing.yaml, missing.yaml",
        "--link, ticketing://db7:5225?key=a, Remove key=",
        "--link, ticketing://me@db7, --link:",
        "--metrics, db7, has no port"
    })
    void aBadOptionIsRefusedAtTheStart(String option, String value, String message) {
        assertThat(new RunningCommand("monitor", "-s", "" + clients, option, value)
                        .assertExitCode(2)
                        .err())
                .contains(message);
    }
}
