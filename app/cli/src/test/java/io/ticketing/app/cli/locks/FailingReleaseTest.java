package io.ticketing.app.cli.locks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.CommandLines;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.protocol.ClientToken;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.Listener;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.config.ServerConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The tests run POSIX commands.")
class FailingReleaseTest {
    private static String address(TicketingServer server) {
        return server.addresses().getFirst().address().toString();
    }

    @Test
    void aBlockedMessageDoesNotDelayTheRelease() {
        CompletableFuture<Boolean> blocked = new CompletableFuture<>();
        CompletableFuture<Boolean> drained = new CompletableFuture<>();
        PrintWriter fullPipe = new PrintWriter(Writer.nullWriter()) {
            @Override
            public void println(String line) {
                if (line.contains("exited with code")) {
                    blocked.complete(true);
                    drained.join();
                }
            }
        };
        try (TicketingServer server = Servers.start()) {
            String[] job = {"acquire", "k", "-s", address(server), "--wait", "60", "--lease", "600", "--", "false"};
            var code = CompletableFuture.supplyAsync(
                    () -> CommandLines.run(fullPipe, fullPipe, job),
                    Thread.ofPlatform().daemon()::start);
            await().until(blocked::isDone);
            new RunningCommand("acquire", "k", "-s", address(server), "--wait", "60").assertExitCode(0);
            drained.complete(true);

            assertThat(code.join()).isEqualTo(ExitCode.COMMAND_FAILED.number());
        }
    }

    @Test
    @Tag("slow")
    void anUndeliveredReleaseNamesTheKeyTheTimeAndTheToken(@TempDir Path folder) throws IOException {
        Path busy = folder.resolve("busy");
        String work = "touch '" + busy + "'; while [ -e '" + busy + "' ]; do sleep 0.1; done";
        RunningCommand job;
        try (TicketingServer server = Servers.start()) {
            job = new RunningCommand(
                    "acquire", "k", "-s", address(server), "--wait", "60", "--lease", "600", "--", "sh", "-c", work);
            await().until(() -> Files.exists(busy));
        }
        Files.delete(busy);

        assertThat(job.assertExitCode(ExitCode.NO_CONNECTION.number()).err())
                .containsPattern("k may stay locked until about \\d{4}-.* release with the token \\d+")
                .contains("Only the release failed");
    }

    @Test
    @Tag("slow")
    void aReleaseWithAWrongClientTokenSaysSo() {
        ServerConfig config = new ServerConfig(
                List.of(new Listener(WireVersion.V0_3, new HostPort("127.0.0.1", 0))),
                Optional.empty(),
                LockLimits.DEFAULT,
                ClientToken.of("made-up-token-0123456789"));
        try (TicketingServer server = ((StartOutcome.Started) TicketingServer.start(config)).server()) {
            RunningCommand release = new RunningCommand("release", "k", "7", "-s", address(server));

            assertThat(release.assertExitCode(ExitCode.NO_CONNECTION.number()).err())
                    .contains("refused the client token");
        }
    }
}
