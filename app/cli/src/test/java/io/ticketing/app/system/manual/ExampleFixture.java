package io.ticketing.app.system.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.ticketing.app.cli.testing.Shell;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.app.operations.state.Observations;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.Key;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * The base class of tests that run the examples of the help and the manual as processes. It replaces every address,
 * including the defaults, with the test's own on loopback, and shortens long durations.
 */
@Tag("examples")
public abstract class ExampleFixture {
    final List<String> arguments = new ArrayList<>();

    @TempDir
    Path directory;

    Shell shell;
    TlsFiles tls;

    @BeforeEach
    void prepareDirectory() throws Exception {
        shell = new Shell(directory);
        shell.program("backup.sh", "test -n \"$TICKETING_FENCING_TOKEN\"");
        Files.writeString(directory.resolve("names.yaml"), "- {service: billing, prefix: 'payment:'}");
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

    void saveProfile(Target target) {
        Profile profile = Profile.of(target, "", ProfileMarks.NONE, TokenStorage.NONE);
        assertThat(new SettingsFile(directory.resolve("home/ticketing/console.json"))
                        .save(Settings.DEFAULT.with(new Profiles(List.of(profile)))))
                .isEmpty();
    }

    /** Writes recordings that cover the minute which the examples refer to. */
    void writeRecordings(Target target) throws IOException {
        for (String name : List.of("monday.rec", "tuesday.rec", "FILE")) {
            AtomicLong nanos = new AtomicLong();
            Instant start = Instant.parse("2026-03-02T11:02:55Z");
            try (Recorder recorder =
                    Recorder.create(directory.resolve(name), 1 << 20, nanos::get, () -> start.plusNanos(nanos.get()))) {
                recorder.accept(
                        target.observer(),
                        new Signal.Connected(
                                target.observer(),
                                Welcome.newBuilder().setServerId("example").build()));
                recorder.accept(target.observer(), new Signal.Snapshot(List.of(), 0, 0));
                nanos.set(TimeUnit.SECONDS.toNanos(20));
                recorder.accept(
                        target.observer(),
                        Observations.eventsSignal(Observations.granted(Key.of("order:42"), 1, 0, 1, nanos.get())));
            }
        }
    }

    public static TicketingServer start(ServerConfig config) {
        return Servers.start(config);
    }

    public static Target targetOf(TicketingServer server) {
        return new Target(
                "prod-eu",
                server.addresses().getFirst().address(),
                server.observerAddress().orElseThrow());
    }

    void replace(String flag, String value) {
        if (arguments.contains(flag)) {
            arguments.set(arguments.indexOf(flag) + 1, value);
        }
    }

    void set(String flag, String value) {
        if (!arguments.contains(flag)) {
            arguments.addAll(
                    arguments.contains("--") ? arguments.indexOf("--") : arguments.size(), List.of(flag, value));
        }
        replace(flag, value);
    }

    String line() {
        return arguments.stream().collect(Collectors.joining("' '", "ticketing '", "'"));
    }

    void assertSucceeds(String before) throws Exception {
        assertThat(shell.run("export TZ=Europe/Berlin; " + before + line() + "; echo ended with $?"))
                .endsWith("ended with 0\n");
    }
}
