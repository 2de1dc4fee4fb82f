package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.ticketing.app.localcluster.ClusterPlan;
import io.ticketing.app.localcluster.FreePorts;
import io.ticketing.app.recording.Recorder;
import io.ticketing.app.settings.Marks;
import io.ticketing.app.settings.Profile;
import io.ticketing.app.settings.Profiles;
import io.ticketing.app.settings.Settings;
import io.ticketing.app.settings.SettingsFile;
import io.ticketing.app.settings.TokenPlace;
import io.ticketing.app.state.Observations;
import io.ticketing.app.state.Target;
import io.ticketing.observer.ObserverSignal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the examples of help and manual as processes. Every address, the defaults too, is replaced by one of this test on loopback, and
 * long times are cut. Those that need a cluster which somebody set up ({@code members}, {@code serve} as a node, {@code drill --attach})
 * are only read, by {@link HelpTest}.
 */
@Tag("failures")
class ExamplesTest {
    private static final Set<String> CLIENTS =
            Set.of("acquire", "release", "force-release", "keys", "watch", "record", "doctor");
    private static final Set<String> SERVERS = Set.of("serve", "cluster", "demo");
    private static final Set<String> OFFLINE = Set.of("replay", "scenario", "support-bundle", "console");

    private final Path directory;
    private final Shell shell;
    private final TlsFiles tls;
    private final List<String> arguments = new ArrayList<>();

    ExamplesTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        shell = new Shell(directory);
        shell.program("backup.sh", "test -n \"$TICKETING_FENCING_TOKEN\"");
        X509Bundle bundle = new CertificateBuilder()
                .ecp256()
                .subject("CN=examples")
                .addSanIpAddress("127.0.0.1")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        tls = new TlsFiles(
                Files.writeString(directory.resolve("cert.pem"), bundle.getCertificatePathPEM()),
                Files.writeString(directory.resolve("key.pem"), bundle.getPrivateKeyPEM()));
    }

    private static Stream<Example> runnable() throws IOException {
        Set<String> seen = new HashSet<>();
        return Example.all().stream()
                .filter(example -> !example.isMention()
                        && !example.line().matches(".*(ticketing members|--self|cluster_self|--join|--attach|--help).*")
                        && seen.add(example.line()));
    }

    private static Stream<Example> of(Set<String> commands) throws IOException {
        return runnable().filter(example -> commands.contains(example.command()));
    }

    static Stream<Example> clients() throws IOException {
        return of(CLIENTS);
    }

    static Stream<Example> servers() throws IOException {
        return of(SERVERS);
    }

    static Stream<Example> offline() throws IOException {
        return of(OFFLINE);
    }

    static Stream<Example> drills() throws IOException {
        return of(Set.of("drill"));
    }

    @Test
    void noCommandsExamplesAreLeftOut() throws IOException {
        assertThat(runnable().map(Example::command))
                .hasSameElementsAs(Stream.of(CLIENTS, SERVERS, OFFLINE, Set.of("drill", "history"))
                        .flatMap(Set::stream)
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("clients")
    void thoseThatTalkToAServerEndWell(Example example) throws Exception {
        arguments.addAll(example.arguments());
        replace("--tls-ca", "cert.pem");
        try (TicketingServer server =
                start(arguments.contains("--tls-ca") ? ServerConfig.sandbox().withTls(tls) : ServerConfig.sandbox())) {
            Target target = targetOf(server);
            aimAt(target);
            switch (example.command()) {
                case "watch", "record" -> set("--seconds", "3");
                case "release", "force-release" ->
                    Collections.replaceAll(
                            arguments,
                            "5012",
                            new RunningCommand(
                                            "acquire",
                                            example.arguments().get(1),
                                            "--lease",
                                            "240",
                                            "-s",
                                            target.clientText())
                                    .endedWith(0)
                                    .out()
                                    .strip());
                default -> {}
            }
            assertEndsWell("echo yes | ");
        }
    }

    private void aimAt(Target target) {
        if (arguments.getFirst().equals("doctor")) {
            arguments.set(1, target.clientText());
        } else if (arguments.contains("--profile")) {
            Profile profile = Profile.of(target, "", new Marks(Marks.Colour.NONE, false, false), TokenPlace.NONE);
            assertThat(new SettingsFile(directory.resolve("home/ticketing/console.json"))
                            .save(Settings.FIRST.with(new Profiles(List.of(profile)))))
                    .isEmpty();
        } else {
            set("--server", target.clientText());
        }
        set("--observer", target.observerText());
    }

    @ParameterizedTest
    @MethodSource("offline")
    void thoseThatReadFilesEndWell(Example example) throws Exception {
        arguments.addAll(example.arguments());
        try (TicketingServer server = start(ServerConfig.sandbox())) {
            Target target = targetOf(server);
            replace("--server", target.clientText());
            arguments.replaceAll(word -> word.replaceAll("\\w+:5[23]25\\b", target.clientText()));
            switch (example.command()) {
                case "replay" -> writeRecordings(target);
                case "scenario" ->
                    shell.run("mkdir my; tee my.yaml my/scenario.yaml <'"
                            + Path.of("../../resources/scenarios/a1-new-key.yaml")
                                    .toAbsolutePath() + "'");
                default -> {}
            }

            if (example.command().equals("console")) {
                // As far as the window, which has tests of its own and no end.
                assertThat(shell.run("unset DISPLAY; " + line())).startsWith("ticketing: There is no display here.");
            } else {
                assertEndsWell("");
            }
        }
    }

    /** Of the minute that the examples ask about. */
    private void writeRecordings(Target target) throws IOException {
        for (String name : List.of("monday.rec", "tuesday.rec", "FILE")) {
            AtomicLong nanos = new AtomicLong();
            Instant start = Instant.parse("2026-03-02T11:02:55Z");
            try (Recorder recorder =
                    Recorder.create(directory.resolve(name), 1 << 20, nanos::get, () -> start.plusNanos(nanos.get()))) {
                recorder.accept(
                        target.observer(),
                        new ObserverSignal.Connected(
                                target.observer(),
                                Welcome.newBuilder().setServerId("example").build()));
                recorder.accept(target.observer(), new ObserverSignal.Snapshot(List.of(), 0, 0));
                nanos.set(TimeUnit.SECONDS.toNanos(20));
                recorder.accept(
                        target.observer(),
                        Observations.tells(Observations.granted(Key.of("order:42"), 1, 0, 1, nanos.get())));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("servers")
    void thoseThatServeStartAndStop(Example example) throws Exception {
        arguments.addAll(example.arguments());
        int port = freePort();
        String variables = example.variables() + "socket_bind=127.0.0.1 server_port=" + port + " ";
        Files.writeString(directory.resolve("server.yaml"), "limits:\n  keys: 1000\n");
        replace("--listen", "0.3=127.0.0.1:" + port);
        replace("--observer", "127.0.0.1:0");
        replace("--metrics", Integer.toString(port + 1));
        if (example.command().equals("demo")) {
            set("--port", Integer.toString(port));
            set("--seconds", "1");
            assertEndsWell("");
        } else if (example.command().equals("cluster")) {
            set("--port", Integer.toString(port));
            assertServes("", port);
        } else if (arguments.contains("--check")) {
            assertEndsWell(variables);
        } else {
            assertServes(variables, port);
        }
    }

    private void assertServes(String variables, int port) throws Exception {
        Process server = shell.start("exec env " + variables + line());
        try {
            await().atMost(RunningCommand.PATIENCE)
                    .until(() -> !server.isAlive() || shell.output().matches("(?s).*(observers on|leads, term).*"));
            assertThat(server.isAlive()).as(shell.output()).isTrue();
            assertThat(shell.output()).contains("127.0.0.1:" + port);
            server.destroy();
            assertThat(server.onExit()).succeedsWithin(RunningCommand.PATIENCE);

        } finally {
            Shell.kill(server);
        }
    }

    @ParameterizedTest
    @MethodSource("drills")
    void drillsEndWellAndTheirHistoryCanBeChecked(Example example) throws Exception {
        arguments.addAll(example.arguments());
        set("--port", Integer.toString(freePort()));
        set("--seconds", "2");
        replace("--repeat", "2");
        assertEndsWell("");

        for (Example check : of(Set.of("history"))
                .filter(other -> other.source().equals(example.source()))
                .toList()) {
            assertThat(shell.run(check.line())).containsPattern("^[1-9]\\d* operations: a correct lock service");
        }
    }

    private int freePort() {
        return FreePorts.planOn(WireVersion.V0_4, directory, plan -> new ClusterPlan(
                                5, List.of(WireVersion.values()), plan.client(0).port(), directory, plan.fingerprint())
                        .withCuts())
                .client(0)
                .port();
    }

    private static TicketingServer start(ServerConfig config) {
        return ((StartOutcome.Started) TicketingServer.start(config)).server();
    }

    private static Target targetOf(TicketingServer server) {
        return new Target(
                "prod-eu",
                server.addresses().getFirst().address(),
                server.observerAddress().orElseThrow());
    }

    private void replace(String flag, String value) {
        if (arguments.contains(flag)) {
            arguments.set(arguments.indexOf(flag) + 1, value);
        }
    }

    private void set(String flag, String value) {
        if (!arguments.contains(flag)) {
            arguments.addAll(
                    arguments.contains("--") ? arguments.indexOf("--") : arguments.size(), List.of(flag, value));
        }
        replace(flag, value);
    }

    private String line() {
        return arguments.stream().collect(Collectors.joining("' '", "ticketing '", "'"));
    }

    private void assertEndsWell(String before) throws Exception {
        assertThat(shell.run("export TZ=Europe/Berlin; " + before + line() + "; echo ended with $?"))
                .endsWith("ended with 0\n");
    }
}
