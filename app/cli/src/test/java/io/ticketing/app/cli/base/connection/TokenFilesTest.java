package io.ticketing.app.cli.base.connection;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ticketing.app.cli.CommandLines;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.ClientToken;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Tests commands that read their tokens from files, against a server that requires both tokens. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The test needs POSIX file permissions.")
class TokenFilesTest {
    private static final String CLIENT_SECRET = "the-secret-of-clients";
    private static final String OBSERVER_SECRET = "the-secret-of-observers";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();

    @TempDir
    Path folder;

    private Path clientToken;
    private Path observerToken;
    private TicketingServer server;

    @BeforeEach
    void start() throws IOException {
        // The server's threads go on logging while the test reads.
        logged.list = new CopyOnWriteArrayList<>();
        logged.start();
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).addAppender(logged);
        clientToken = file("client", CLIENT_SECRET);
        observerToken = file("observer", OBSERVER_SECRET);
        server = Servers.start(ServerConfig.sandbox()
                .withClientToken(ClientToken.of(CLIENT_SECRET))
                .withObserverToken(ObserverToken.of(OBSERVER_SECRET)));
    }

    @AfterEach
    void stop() {
        server.close();
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).detachAppender(logged);
    }

    @Test
    void everyCommandThatConnectsTakesItsTokensFromFiles() {
        assertThat(onServer("acquire", "k")).isZero();
        assertThat(onServer("keys")).isZero();
        assertThat(out.toString()).contains("held");
        assertThat(onServer("release", "k", "1")).isZero();
        assertThat(onServer("acquire", "k")).isZero();
        assertThat(onServer("force-release", "k", "--yes", "--token", "2")).isZero();
        assertThat(err.toString()).isEmpty();
        // Run watch last, because on a busy machine it may report that the server is silent.
        assertThat(onServer("watch", "--events", "--seconds", "1")).isZero();
        assertNoSecretShows();
    }

    @Test
    void aWrongTokenIsRefusedWithoutShowingIt() throws IOException {
        Files.writeString(clientToken, "another-secret-of-clients");
        Files.writeString(observerToken, "another-secret-of-observers");

        assertThat(onServer("acquire", "k")).isEqualTo(ExitCode.NO_CONNECTION.number());
        assertThat(onServer("keys")).isEqualTo(ExitCode.NO_CONNECTION.number());
        assertNoSecretShows();
    }

    @ParameterizedTest
    @ValueSource(strings = {"acquire k", "release k 1", "force-release k", "console"})
    void aMissingTokenFilePrintsOneLineAndExitsWithCode2(String line) {
        List<String> arguments = new ArrayList<>(List.of(line.split(" ")));
        arguments.addAll(List.of("--client-token-file", folder + "/none"));

        assertThat(run(arguments)).isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .startsWith("ticketing: --client-token-file: " + folder + "/none does not exist");
    }

    @Test
    void serveNamesATokenFileThatCannotBeUsed() throws IOException {
        Files.writeString(clientToken, "");

        assertThat(run(List.of("serve", "--client-token-file", clientToken.toString())))
                .isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString())
                .isEqualToIgnoringNewLines(
                        "ticketing: --client-token-file: " + clientToken + " is empty; put the token into it.");
    }

    @Test
    void aTokenFileThatEveryUserCanReadIsWarnedAboutAndUsed() throws IOException {
        Files.setPosixFilePermissions(clientToken, PosixFilePermissions.fromString("rw-r--r--"));

        assertThat(onServer("acquire", "k")).isZero();
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .startsWith("ticketing: warning: --client-token-file: ")
                .contains("chmod 600 " + clientToken);
        assertNoSecretShows();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--client-token", "--observer-token"})
    void noOptionTakesATokenItself(String option) {
        assertThat(run(List.of("keys", option, CLIENT_SECRET))).isEqualTo(ExitCode.USAGE.number());
    }

    private void assertNoSecretShows() {
        assertThat(out.toString() + err).doesNotContain("secret-of");
        assertThat(logged.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .noneMatch(line -> line.contains("secret-of"));
    }

    private Path file(String name, String secret) throws IOException {
        Path file = Files.writeString(folder.resolve(name), secret + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    /**
     * Runs the command against the test's server. The options come first, because {@code acquire} passes everything
     * after its key to the user's command.
     */
    private int onServer(String command, String... arguments) {
        List<String> all = new ArrayList<>(List.of(
                command,
                "--server",
                server.addresses().getFirst().address().toString(),
                "--observer",
                server.observerAddress().orElseThrow().toString(),
                "--client-token-file",
                clientToken.toString(),
                "--observer-token-file",
                observerToken.toString()));
        all.addAll(List.of(arguments));
        return run(all);
    }

    private int run(List<String> arguments) {
        return CommandLines.run(
                new PrintWriter(out, true), new PrintWriter(err, true), arguments.toArray(String[]::new));
    }
}
