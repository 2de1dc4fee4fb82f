package io.ticketing.app.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.CommandLines;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.testing.Shell;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.server.TicketingServer;
import io.ticketing.testing.TestPorts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class DoctorCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private TicketingServer server;

    @BeforeEach
    void start() {
        server = Servers.start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String address() {
        return server.addresses().getFirst().address().toString();
    }

    private String observer() {
        return server.observerAddress().orElseThrow().toString();
    }

    @Test
    void aHealthyServerExitsWithCode0AndPrintsALineForEachStep() {
        assertThat(run("doctor", address(), "--timeout", "60", "--observer", observer()))
                .isZero();
        assertThat(out.toString())
                .startsWith(address())
                .contains("ok   wire            0.3")
                .contains("0 failed");
    }

    @Test
    @Tag("slow")
    void aCommandRefusesTheObserverPortOfAnotherServerButNotAnotherNameOfItsOwn() {
        try (TicketingServer other = Servers.start()) {
            String foreign = other.observerAddress().orElseThrow().toString();

            assertThat(run("keys", "--server", address(), "--observer", foreign))
                    .isEqualTo(ExitCode.USAGE.number());
            assertThat(err.toString()).contains(foreign + " belongs to another server");
            assertThat(run("keys", "--observer", foreign)).isZero();
            assertThat(run("keys", "--server", address().replace("127.0.0.1", "localhost"), "--observer", observer()))
                    .isZero();
        }
    }

    @Test
    void theServerCanBeNamedAsInTheOtherCommandsButOnlyInOneWay() {
        assertThat(run("doctor", "--server", address(), "--timeout", "60", "-o", observer()))
                .isZero();
        assertThat(out.toString()).startsWith(address());
        assertThat(run("doctor", "-s", address(), address())).isEqualTo(ExitCode.USAGE.number());
        assertThat(run("doctor", "-s", address(), "--profile", "prod")).isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString()).contains("Give --server or an address", "Give --profile or --server");
    }

    @Test
    @Tag("slow")
    void theSavedObserverPortIsCheckedAndWaylandWithoutXWaylandGetsAWarning(@TempDir Path folder) throws Exception {
        Target saved = new Target(
                "prod",
                server.addresses().getFirst().address(),
                server.observerAddress().orElseThrow());
        new SettingsFile(folder.resolve("home/ticketing/console.json"))
                .save(Settings.DEFAULT.with(
                        new Profiles(List.of(Profile.of(saved, "", ProfileMarks.NONE, TokenStorage.NONE)))));

        assertThat(new Shell(folder)
                        .run("DISPLAY= WAYLAND_DISPLAY=wayland-0 ticketing doctor --timeout 60 --server " + address()))
                .contains(observer(), "this machine", "Install XWayland", "1 with a warning, 0 failed");
    }

    @Test
    @Tag("slow")
    void theJsonDescribesOnlyTheServersWhateverTheDesktopAndItsLanguage(@TempDir Path folder) throws Exception {
        String command = "ticketing doctor --json --timeout 60 -s " + address() + " -o " + observer();
        String desktop = "DISPLAY= WAYLAND_DISPLAY=wayland-0 JAVA_TOOL_OPTIONS=-Duser.language=de ";

        assertThat(new Shell(folder).run(desktop + command))
                .contains(address(), "Certificate: no TLS", "Keys: 0 of 1,000,000")
                .doesNotContain("\"subject\":\"this machine\"", "warned");
    }

    @Test
    void aFailedStepExitsWithCode6AndPrintsAdvice() {
        assertThat(run("doctor", TestPorts.next().toString())).isEqualTo(ExitCode.NO_CONNECTION.number());
        assertThat(out.toString()).contains("FAIL connection").contains("-> Start the server there");
    }

    @Test
    void anObserverPortThatDoesNotAnswerFailsAndNoClientPortIsGuessed() {
        String first = TestPorts.next().toString();
        String second = TestPorts.next().toString();

        assertThat(run("doctor", "--json", "-o", first + "," + second)).isEqualTo(ExitCode.NO_CONNECTION.number());
        assertThat(new ObjectMapper().readTree(out.toString()).get("subjects").findValuesAsString("subject"))
                .containsExactly(first, second);
        assertThat(out.toString()).contains("Add --server");
    }

    @Test
    void anInvalidAddressExitsWithCode2() {
        assertThat(run("doctor", "127.0.0.1:70000")).isEqualTo(ExitCode.USAGE.number());
        assertThat(out.toString()).contains("A port must be 0 to 65535, not 70000.");
    }

    @Test
    void asJsonEachStepIsAnObject() {
        assertThat(run("doctor", address(), "--timeout", "60", "--observer", observer(), "--json"))
                .isZero();
        JsonNode report = new ObjectMapper().readTree(out.toString());
        assertThat(report.get("outcome").asString()).isEqualTo("passed");
        JsonNode first = report.get("subjects").get(0).get("steps").get(0);
        assertThat(first.get("step").asString()).isEqualTo("address");
        assertThat(first.get("verdict").asString()).isEqualTo("passed");
    }

    @Test
    void aZeroTimeoutIsAUsageError() {
        assertThat(run("doctor", address(), "--timeout", "0")).isEqualTo(ExitCode.USAGE.number());
        assertThat(out.toString()).isEmpty();
    }

    private int run(String... arguments) {
        return CommandLines.run(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
    }
}
