package io.ticketing.app.cli.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.CommandLines;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.TicketingServer;
import io.ticketing.tls.ClientTls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests commands that name a server only by its address, while the console has marked it as read-only or production.
 */
class MarkedServersTest {
    private final TicketingServer server = Servers.start();
    private final SettingsFile settings = SettingsFile.ofCurrentUser().orElseThrow();
    private final StringWriter output = new StringWriter();
    private final InputStream keyboard = System.in;

    @AfterEach
    void stop() {
        System.setIn(keyboard);
        settings.save(Settings.DEFAULT);
        server.close();
    }

    private void mark(boolean production, boolean readOnly, Endpoint... otherNodes) {
        Endpoint endpoint = new Endpoint(
                server.addresses().getFirst().address(),
                server.observerAddress().orElseThrow());
        List<Endpoint> nodes =
                Stream.concat(Stream.of(endpoint), Arrays.stream(otherNodes)).toList();
        Target target = new Target("prod", nodes, Tokens.NONE, new ClientTls.Off());
        ProfileMarks marks = new ProfileMarks(ProfileMarks.Colour.NONE, production, readOnly);
        assertThat(settings.save(
                        Settings.DEFAULT.with(new Profiles(List.of(Profile.of(target, "", marks, TokenStorage.NONE))))))
                .isEmpty();
    }

    private int run(String... command) {
        PrintWriter out = new PrintWriter(output, true);
        Stream<String> there = Stream.of(
                "--server",
                server.addresses().getFirst().address().toString(),
                "--observer",
                server.observerAddress().orElseThrow().toString());
        return CommandLines.run(
                out, out, Stream.concat(Arrays.stream(command), there).toArray(String[]::new));
    }

    private static void type(String line) {
        System.setIn(new ByteArrayInputStream((line + "\n").getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void nothingIsSentToAReadOnlyServer() {
        assertThat(run("acquire", "k", "--wait", "60")).isZero();
        mark(false, true);

        assertThat(run("acquire", "k2")).isEqualTo(ExitCode.USAGE.number());
        assertThat(run("release", "k", "1")).isEqualTo(ExitCode.USAGE.number());
        assertThat(run("force-release", "k", "--yes", "--token", "1")).isEqualTo(ExitCode.USAGE.number());
        assertThat(output.toString()).contains("marked as read-only");
        assertThat(run("keys")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"members transfer", "members remove 1", "members add 1 127.0.0.1:1"})
    void theMembersOfAReadOnlyServerAreNotChanged(String command) {
        mark(false, true);

        assertThat(run(command.split(" "))).isEqualTo(ExitCode.USAGE.number());
        assertThat(output.toString()).contains("marked as read-only");
    }

    @Test
    void nothingIsSentToOneNodeOfAReadOnlyCluster() {
        mark(false, true, Endpoint.at(new HostPort("db8", 5225)));

        assertThat(run("acquire", "k")).isEqualTo(ExitCode.USAGE.number());
        assertThat(output.toString()).contains("marked as read-only");
    }

    @ParameterizedTest
    @ValueSource(strings = {"acquire k", "scenario run a1-new-key"})
    void anUnmarkedProfileDoesNotBypassTheMarkOfItsCluster(String command) throws IOException {
        mark(false, true, Endpoint.at(new HostPort("db8", 5225)));
        Target node = Target.at(server.addresses().getFirst().address()).named("node");
        assertThat(settings.save(Settings.DEFAULT.with(
                        settings.profiles().with(Profile.of(node, "", ProfileMarks.NONE, TokenStorage.NONE)))))
                .isEmpty();
        PrintWriter out = new PrintWriter(output, true);

        assertThat(CommandLines.run(out, out, (command + " --profile node").split(" ")))
                .isEqualTo(ExitCode.USAGE.number());
        assertThat(output.toString()).contains("marked as read-only");
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void noDrillPutsLoadOnAMarkedCluster(boolean production, boolean readOnly) {
        mark(production, readOnly);
        String node = server.addresses().getFirst().address().toString();
        PrintWriter out = new PrintWriter(output, true);

        assertThat(CommandLines.run(out, out, "drill", "--attach", node + ",db8:5225,db9:5225"))
                .isEqualTo(ExitCode.USAGE.number());
        assertThat(output.toString()).contains("the drill will not put load on it");
    }

    @Test
    void inProductionAForceReleaseRequiresTheNameOfTheKey() {
        assertThat(run("acquire", "order:42", "--wait", "60")).isZero();
        mark(true, false);

        type("yes");
        assertThat(run("force-release", "order:42")).isEqualTo(ExitCode.DECLINED.number());
        assertThat(output.toString()).contains("Type order:42 to release:");
        type("order:42");
        assertThat(run("force-release", "order:42")).isZero();
    }

    @Test
    void inProductionAForceReleaseOfSeveralLocksRequiresTheirCount() {
        assertThat(run("acquire", "order:1", "--wait", "60")).isZero();
        assertThat(run("acquire", "order:2", "--wait", "60")).isZero();
        mark(true, false);

        type("yes");
        assertThat(run("force-release", "--prefix", "order:")).isEqualTo(ExitCode.DECLINED.number());
        type("2");
        assertThat(run("force-release", "--prefix", "order:")).isZero();
    }

    @Test
    void aReadOnlyServerAllowsADryRunButNoRelease() {
        assertThat(run("acquire", "order:1", "--wait", "60")).isZero();
        mark(false, true);

        type("yes");
        assertThat(run("force-release", "--prefix", "order:")).isEqualTo(ExitCode.USAGE.number());
        assertThat(run("force-release", "--prefix", "order:", "--dry-run")).isZero();
    }

    private void edit(String from, String to) throws IOException {
        Files.writeString(settings.path(), Files.readString(settings.path()).replace(from, to));
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 0"})
    void theMarksInTheSettingsOfANewerVersionCount(boolean readOnly, int exitCode) throws IOException {
        mark(false, readOnly);
        edit("\"version\" : ", "\"version\" : 9");
        edit("NONE", "SOMETHING_NEW");

        assertThat(run("acquire", "k", "--wait", "60")).isEqualTo(exitCode);
        assertThat(output.toString().contains("marked as read-only")).isEqualTo(readOnly);
    }

    @ParameterizedTest
    @CsvSource({"mayOnlyLook, newer version", "read\"Only, not valid JSON at line"})
    void commandsAreReadOnlyIfTheMarksCannotBeRead(String mark, String cause) throws IOException {
        mark(false, true);
        edit("\"version\" : ", "\"version\" : 9");
        edit("readOnly", mark);

        assertThat(run("acquire", "k")).isEqualTo(ExitCode.USAGE.number());
        assertThat(output.toString()).contains(settings.path().toString(), cause, "Nothing was sent");
        assertThat(run("keys")).isZero();
    }

    @Test
    void inProductionAKeyThatCannotBeTypedIsConfirmedAsItIsPrinted() {
        assertThat(run("acquire", "a\0b", "--wait", "60")).isZero();
        mark(true, false);

        type("a\\u{0}b");
        assertThat(run("force-release", "--escaped", "a\\u{0}b")).isZero();
        assertThat(output.toString()).contains("Type a\\u{0}b to release:");
    }
}
