package io.ticketing.app.operations.platform.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NotifySendTest {
    @TempDir
    private Path folder;

    private final BlockingQueue<Runnable> fallbacks = new LinkedBlockingQueue<>();

    private Path command(String script) throws IOException {
        Path shell = Path.of("/bin/sh");
        assumeTrue(Files.isExecutable(shell), "this system has no /bin/sh to stand for the desktop's command");
        Path command = Files.writeString(folder.resolve("notify"), "#!/bin/sh\n" + script + "\n");
        return Files.setPosixFilePermissions(command, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void markupAndBackslashesAreEscaped() throws Exception {
        Path written = folder.resolve("written");
        Path command = command("printf '%s\\n' \"$@\" > " + written + ".part && mv " + written + ".part " + written);
        new NotifySend(command.toString(), fallbacks::add).show("prod-eu", "Alarm: <b>a&b \\074", () -> {});
        await().until(() -> Files.exists(written));

        await().untilAsserted(() ->
                assertThat(Files.readAllLines(written)).endsWith("--", "prod-eu", "Alarm: &lt;b&gt;a&amp;b \\\\074"));
        assertThat(fallbacks).isEmpty();
    }

    @Test
    void theFallbackRunsIfTheCommandFailsOrIsMissing() throws Exception {
        Path refusing = command("exit 1");
        new NotifySend(refusing.toString(), fallbacks::add).show("t", "refused", () -> {});
        assertThat(fallbacks.poll(1, TimeUnit.MINUTES)).isNotNull();

        new NotifySend(folder.resolve("missing").toString(), fallbacks::add).show("t", "missing", () -> {});
        assertThat(fallbacks.poll(1, TimeUnit.MINUTES)).isNotNull();
    }
}
