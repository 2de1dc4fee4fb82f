package io.ticketing.app.system.manual;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.cli.testing.Shell;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the examples that need at most one server. {@link ConsoleExamplesTest}, {@link NodeExamplesTest} and
 * {@link PipeExamplesTest} run the others. These tests mostly wait, so {@code ./test --ci} runs drills, servers
 * and the rest in parallel.
 */
class ExamplesTest extends ExampleFixture {
    private static final Set<String> CLIENTS = Set.of(
            "acquire", "release", "force-release", "keys", "wait", "watch", "record", "doctor", "diagnose", "journal");
    private static final Set<String> SERVERS = Set.of("serve", "cluster", "demo", "relay", "monitor");
    private static final Set<String> OFFLINE = Set.of("replay", "scenario", "support-bundle");

    private static final int DRILL_PORT = TestPorts.first();
    private static final int SERVER_PORT = DRILL_PORT + 20;

    private static Stream<Example> runnable() throws IOException {
        return Example.runnable()
                .filter(example -> !example.needsNodes()
                        && example.jq().isEmpty()
                        && !example.command().equals("console"));
    }

    private static Stream<Example> of(Set<String> commands) throws IOException {
        return runnable().filter(example -> commands.contains(example.command()));
    }

    static Stream<Example> clients() throws IOException {
        return of(CLIENTS);
    }

    static Stream<Example> servers() throws IOException {
        return of(SERVERS).filter(not(Example::isLong)).filter(not(Example::namesRecording));
    }

    static Stream<Example> furtherServers() throws IOException {
        return of(SERVERS).filter(Example::isLong);
    }

    static Stream<Example> offline() throws IOException {
        return Stream.concat(of(OFFLINE), of(SERVERS).filter(Example::namesRecording));
    }

    static Stream<Example> drills() throws IOException {
        return of(Set.of("drill")).filter(not(Example::isLong));
    }

    /** Leaves out the drills that need an application. {@code ApplicationDrillTest} runs the manual's Java example. */
    static Stream<Example> furtherDrills() throws IOException {
        return drillsWithoutApplication().filter(example -> !example.arguments().contains("--plan"));
    }

    static Stream<Example> plans() throws IOException {
        return drillsWithoutApplication().filter(example -> example.arguments().contains("--plan"));
    }

    private static Stream<Example> drillsWithoutApplication() throws IOException {
        return of(Set.of("drill"))
                .filter(example -> example.isLong() && !example.arguments().contains("--"));
    }

    @Test
    void noCommandsExamplesAreLeftOut() throws IOException {
        assertThat(runnable().filter(not(Example::isLong)).map(Example::command))
                .hasSameElementsAs(Stream.of(CLIENTS, SERVERS, OFFLINE, Set.of("drill", "history"))
                        .flatMap(Set::stream)
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("clients")
    @Execution(ExecutionMode.CONCURRENT)
    void examplesThatConnectToAServerSucceed(Example example) throws Exception {
        arguments.addAll(example.arguments());
        replace("--tls-ca", "cert.pem");
        try (TicketingServer server = start(
                        arguments.contains("--tls-ca") ? ServerConfig.sandbox().withTls(tls) : ServerConfig.sandbox());
                ExampleTunnels tunnels = new ExampleTunnels(
                        shell,
                        List.of(targetOf(server).client(), targetOf(server).observer()))) {
            replace("--socks", tunnels.proxy().toString());
            Collections.replaceAll(arguments, "-s", "--server");
            Target target = targetOf(server);
            if (example.command().equals("diagnose") && arguments.getLast().endsWith(".rec")) {
                writeRecordings(target);
            } else {
                aimAt(target);
            }
            switch (example.command()) {
                case "watch", "record" -> set("--seconds", "3");
                // The doctor's own start counts towards the time of a step, and a drill may be running beside it.
                case "doctor" -> set("--timeout", "60");
                case "release", "force-release" -> holdItsKey(target);
                case "wait" -> useItsKey(target);
                default -> {}
            }
            assertSucceeds("echo yes | ");
        }
    }

    /**
     * Acquires the key that the example names. The acquiring command exits at once, so the holder counts as
     * disconnected, as {@code --gone} requires.
     */
    private void holdItsKey(Target target) throws IOException {
        String key = arguments.get(1).startsWith("--") ? "shard:007" : arguments.get(1);
        String token = new RunningCommand("acquire", key, "--lease", "240", "-s", target.clientText())
                .assertExitCode(0)
                .out()
                .strip();
        Collections.replaceAll(arguments, "5012", token);
        Files.writeString(directory.resolve("locks.txt"), key + " " + token);
    }

    /** Only what has been seen can be free. This machine is the example's host and service. */
    private void useItsKey(Target target) throws IOException {
        String key = arguments.get(1).startsWith("--")
                ? "shard:007"
                : arguments.get(1).replace('*', '1');
        String token = new RunningCommand("acquire", key, "-s", target.clientText())
                .assertExitCode(0)
                .out()
                .strip();
        new RunningCommand("release", key, token, "-s", target.clientText()).assertExitCode(0);
        Collections.replaceAll(arguments, "10.0.3.7", "127.0.0.1");
        Files.writeString(directory.resolve("names.yaml"), "- {service: customs, addresses: 127.0.0.1}");
        set("--names", "names.yaml");
    }

    private void aimAt(Target target) {
        if (arguments.getFirst().equals("doctor") && !arguments.contains("--server")) {
            arguments.subList(1, Math.min(2, arguments.size())).clear();
            arguments.add(1, target.clientText());
        } else if (arguments.contains("--profile")) {
            saveProfile(target);
        } else {
            set("--server", target.clientText());
        }
        set("--observer", target.observerText());
    }

    @ParameterizedTest
    @MethodSource("offline")
    @Execution(ExecutionMode.CONCURRENT)
    void examplesThatReadFilesSucceed(Example example) throws Exception {
        arguments.addAll(example.arguments());
        try (TicketingServer server = start(ServerConfig.sandbox())) {
            Target target = targetOf(server);
            replace("--server", target.clientText());
            arguments.replaceAll(word -> word.replaceAll("\\w+:5[23]25\\b", target.clientText()));
            switch (example.command()) {
                case "replay", "monitor" -> writeRecordings(target);
                case "scenario" ->
                    shell.run("mkdir my; tee my.yaml my/scenario.yaml <'"
                            + Path.of("../../resources/scenarios/a1-new-key.yaml")
                                    .toAbsolutePath() + "'");
                default -> {}
            }

            assertSucceeds("");
        }
    }

    @ParameterizedTest
    @MethodSource("servers")
    @Execution(ExecutionMode.CONCURRENT)
    @ResourceLock("SERVER_PORT")
    void examplesThatServeStartAndStop(Example example) throws Exception {
        arguments.addAll(example.arguments());
        int port = SERVER_PORT;
        String variables = example.variables() + "socket_bind=127.0.0.1 server_port=" + port + " ";
        Files.writeString(directory.resolve("server.yaml"), "limits:\n  keys: 1000\n");
        replace("--listen", "0.3=127.0.0.1:" + port);
        replace("--observer", "127.0.0.1:0");
        replace("--metrics", Integer.toString(port + 1));
        if (example.command().equals("demo")) {
            set("--port", Integer.toString(port));
            set("--seconds", "1");
            assertSucceeds("");
        } else if (example.command().equals("cluster")) {
            set("--port", Integer.toString(port));
            assertServes("", port);
        } else if (example.command().equals("relay")) {
            set("--listen", Integer.toString(port));
            set("--server", Integer.toString(port + 1));
            replace("--tls-ca", "cert.pem");
            assertServes("", port);
        } else if (example.command().equals("monitor")) {
            set("--server", Integer.toString(port));
            set("--metrics", Integer.toString(port + 1));
            replace("--names", "names.yaml");
            Files.writeString(directory.resolve("observer-token"), "secret");
            Files.writeString(directory.resolve("monitor-token"), "another secret");
            assertServes("", port);
        } else if (arguments.contains("--check")) {
            assertSucceeds(variables);
        } else {
            assertServes(variables, port);
        }
    }

    @ParameterizedTest
    @MethodSource("furtherServers")
    @ResourceLock("SERVER_PORT")
    @Tag("long")
    void furtherExamplesThatServeStartAndStop(Example example) throws Exception {
        examplesThatServeStartAndStop(example);
    }

    private void assertServes(String variables, int port) throws Exception {
        Process server = shell.start("exec env " + variables + line());
        try {
            await().atMost(RunningCommand.TIMEOUT)
                    .until(() -> !server.isAlive()
                            || shell.output().matches("(?s).*(observers on|leads, term|findings on).*"));
            assertThat(server.isAlive()).as(shell.output()).isTrue();
            assertThat(shell.output()).contains("127.0.0.1:" + port);
            server.destroy();
            assertThat(server.onExit()).succeedsWithin(RunningCommand.TIMEOUT);

        } finally {
            Shell.kill(server);
        }
    }

    @ParameterizedTest
    @MethodSource("drills")
    @Execution(ExecutionMode.CONCURRENT)
    @ResourceLock("DRILL_PORT")
    void drillExamplesSucceedAndTheirHistoryCanBeChecked(Example example) throws Exception {
        arguments.addAll(example.arguments());
        set("--port", Integer.toString(DRILL_PORT));
        set("--workers", "4");
        set("--seconds", "2");
        replace("--repeat", "2");
        assertSucceeds("");

        for (Example check : of(Set.of("history"))
                .filter(other -> other.source().equals(example.source()))
                .toList()) {
            assertThat(shell.run(check.line()))
                    .containsPattern("^[1-9]\\d{0,2}(,\\d{3})* operations: a correct lock service");
        }
    }

    @ParameterizedTest
    @MethodSource("furtherDrills")
    @ResourceLock("DRILL_PORT")
    @Tag("long")
    void furtherDrillExamplesSucceed(Example example) throws Exception {
        drillExamplesSucceedAndTheirHistoryCanBeChecked(example);
    }

    @ParameterizedTest
    @MethodSource("plans")
    @ResourceLock("DRILL_PORT")
    @Tag("long")
    void examplesThatPlayAPlanSucceed(Example example) throws Exception {
        Files.writeString(directory.resolve("plan.yaml"), """
                faults:
                  - {fault: sigkill, at: 3s}
                requests:
                  - {acquire: "db:migrate", at: 1s, expect: "granted, survived, released"}
                  - {release: "db:migrate", at: 8s, of: 1}
                """);
        arguments.addAll(example.arguments());
        replace("--plan", "plan.yaml");

        assertSucceeds("");
    }
}
