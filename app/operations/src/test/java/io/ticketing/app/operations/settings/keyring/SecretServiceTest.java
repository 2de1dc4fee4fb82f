package io.ticketing.app.operations.settings.keyring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ticketing.app.operations.platform.foreign.ForeignLibrary;
import io.ticketing.testing.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests against a GNOME keyring on a private D-Bus session, isolated from the keyring of the user who runs the tests.
 */
class SecretServiceTest {
    private static final List<String> NEEDED = List.of("dbus-run-session", "gnome-keyring-daemon");
    private static final String LIBRARY = "libsecret-1.so.0";

    @TempDir
    private Path home;

    @BeforeEach
    void assumeKeyringIsInstalled() {
        NEEDED.forEach(program -> assumeTrue(isInstalled(program), program + " is not installed"));
        assumeTrue(hasLibrary(), LIBRARY + " is not installed");
    }

    private static boolean isInstalled(String program) {
        return Arrays.stream(System.getenv("PATH").split(":"))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    private static boolean hasLibrary() {
        try {
            return new ForeignLibrary(LIBRARY).symbol("secret_password_free").address() != 0;
        } catch (IllegalArgumentException missing) {
            return false;
        }
    }

    /** Runs {@link SecretServiceProbe} with these commands against an unlocked keyring. */
    private List<String> probe(String... steps) throws IOException, InterruptedException {

        Path out = home.resolve("out");
        List<String> command = new ArrayList<>(List.of(
                "dbus-run-session",
                "--",
                "sh",
                "-c",
                "printf pw | gnome-keyring-daemon --unlock --components=secrets >/dev/null 2>&1; exec \"$0\" \"$@\""));
        command.addAll(ChildJvm.of(SecretServiceProbe.class)
                .withOptions("--enable-native-access=ALL-UNNAMED")
                .command(steps));
        ProcessBuilder session =
                new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD);
        session.environment().keySet().removeAll(List.of("DISPLAY", "WAYLAND_DISPLAY", "DBUS_SESSION_BUS_ADDRESS"));
        session.environment().put("HOME", home.toString());
        session.environment().put("XDG_RUNTIME_DIR", home.toString());
        session.environment().put("XDG_DATA_HOME", home.toString());
        Process process = session.start();
        try {
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        try (Stream<String> lines = Files.lines(out)) {
            return lines.toList();
        }
    }

    @Test
    void aSecretCanBeStoredReplacedAndRemoved() throws Exception {
        assertThat(probe("read", "first ünï", "read", "second", "read", "forget", "read"))
                .containsExactly("NOTHING", "kept", "first ünï", "kept", "second", "forgotten", "NOTHING");
    }

    @Test
    void onlyALockedEntryMayPrompt() throws Exception {
        assertThat(probe("quiet", "first", "quiet", "lock", "quiet"))
                .containsExactly("no prompt", "kept", "no prompt", "locked", "may prompt");
    }

    @Test
    void aLockedKeyringIsReported() throws Exception {
        assertThat(probe("first", "lock", "read", "second"))
                .containsExactly("kept", "locked", "keyring.locked", "keyring.locked");
    }
}
