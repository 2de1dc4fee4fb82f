package io.ticketing.server.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.config.ConfigOutcome;
import io.ticketing.server.config.ServerConfigReader;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.ServerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Removes files under a running single server. {@code StorageGuardTest} has the files one by one. */
@Tag("clusters")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows does not let anybody remove the open files.")
class LostFilesTest {
    @TempDir
    private Path folder;

    enum Accident {
        MOVED,
        REPLACED_BY_A_COPY,
        OPEN_SEGMENT_DELETED
    }

    @ParameterizedTest
    @EnumSource(names = "MOVED")
    void theNextGrantIsNotConfirmedAndAHeldKeyIsStillHeldAfterTheRestart(Accident accident) throws IOException {
        try (TicketingServer server = start();
                RawSocket client = client(server)) {
            client.exchange(Frames.acquire(0, 600, 7, "held"), Frames.granted(1, 7, "held"));
            String cause = cause(accident);
            client.send(Frames.acquire(0, 600, 7, "later"));

            assertThat(lastWords(server)).contains(cause, "no lock is lost").doesNotContain("space");
        }
        try (TicketingServer server = start();
                RawSocket client = client(server)) {
            client.exchange(Frames.acquire(0, 600, 8, "held"), Frames.timedOut(8, "held"));
            client.exchange(Frames.acquire(0, 600, 8, "later"), Frames.granted(2, 8, "later"));
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "MOVED")
    @Tag("long")
    void otherAccidentsLoseNoLockEither(Accident accident) throws IOException {
        theNextGrantIsNotConfirmedAndAHeldKeyIsStillHeldAfterTheRestart(accident);
    }

    /** Causes the accident, and returns the words that must name it. */
    private String cause(Accident accident) throws IOException {
        Path aside = folder.resolve("aside");
        return switch (accident) {
            case MOVED -> {
                Files.move(data(), aside);
                yield data() + " was deleted or moved";
            }
            case REPLACED_BY_A_COPY -> {
                Path copy = folder.resolve("copy");
                for (Path file : files("node.txt|raft|[-0-9a-f]{36}|current|sm|raft-meta|log_.*|data")) {
                    Files.copy(file, copy.resolve(data().relativize(file)));
                }
                Files.move(data(), aside);
                Files.move(copy, data());
                yield "The data directory " + data();
            }
            case OPEN_SEGMENT_DELETED -> {
                Files.delete(files("log_inprogress_.*").getFirst());
                yield "The log file with entry";
            }
        };
    }

    @Test
    void aStopRightAfterTheLossIsAFailureAndKeepsTheLocks() throws IOException {
        TicketingServer stopped = start();
        try (stopped;
                RawSocket client = client(stopped)) {
            client.exchange(Frames.acquire(0, 600, 7, "held"), Frames.granted(1, 7, "held"));
            FileUtils.deleteFully(Files.move(data(), folder.resolve("aside")));
        }

        assertThat(stopped.broken()).isCompleted();
        try (TicketingServer server = start();
                RawSocket client = client(server)) {
            client.exchange(Frames.acquire(0, 600, 8, "held"), Frames.timedOut(8, "held"));
        }
    }

    @Test
    void theDataIsWrittenAgainWhereALinkLeads() throws IOException {
        Path target = Files.createDirectory(folder.resolve("target"));
        Files.createSymbolicLink(data(), target.getFileName());
        try (TicketingServer server = start();
                RawSocket client = client(server)) {
            client.exchange(Frames.acquire(0, 600, 7, "held"), Frames.granted(1, 7, "held"));
            Files.move(target, folder.resolve("aside"));

            assertThat(lastWords(server)).contains("no lock is lost");
        }
        assertThat(data()).isSymbolicLink();
        try (TicketingServer server = start();
                RawSocket client = client(server)) {
            client.exchange(Frames.acquire(0, 600, 8, "held"), Frames.timedOut(8, "held"));
        }
    }

    @Test
    void aServerThatCannotWriteItsDataAgainSaysThatTheLocksAreLostAndLeavesTheOtherDataAlone() throws IOException {
        Path other = Files.createDirectory(folder.resolve("other"));
        Files.writeString(other.resolve("node.txt"), "slot 1 of cluster 7\n");
        Path own = Files.createDirectory(folder.resolve("own"));
        Files.createSymbolicLink(data(), own);
        try (TicketingServer server = start()) {
            Files.move(Files.createSymbolicLink(folder.resolve("link"), other), data(), StandardCopyOption.ATOMIC_MOVE);

            assertThat(lastWords(server)).contains("belongs to slot 1", "locks are lost", "longest lease");
        }
        assertThat(other.resolve("raft")).doesNotExist();
    }

    @Test
    void smallFilesAreWrittenAgainWithoutAStop() throws IOException {
        String small =
                "node.txt|node.lock|raft-meta|raft-meta.conf|term-ceiling|member-addresses|reserve|grant-ages|sm";
        try (TicketingServer server = start();
                RawSocket client = client(server)) {
            client.exchange(Frames.acquire(0, 600, 7, "held"), Frames.granted(1, 7, "held"));
            for (Path file : await().until(() -> files(small), all -> all.size() == 9)) {
                Files.delete(file);
            }

            await().until(() -> files(small).size() == 9);
            client.exchange(Frames.acquire(0, 600, 7, "later"), Frames.granted(2, 7, "later"));
        }
        try (TicketingServer server = start();
                RawSocket client = client(server)) {
            client.exchange(Frames.acquire(0, 600, 8, "held"), Frames.timedOut(8, "held"));
        }
    }

    private Path data() {
        return folder.resolve("data");
    }

    private List<Path> files(String names) {
        // The server may rename a temporary file during the walk.
        return await().pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .until(
                        () -> {
                            try (Stream<Path> all = Files.walk(data())) {
                                return all.filter(file ->
                                                file.getFileName().toString().matches(names))
                                        .toList();
                            }
                        },
                        _ -> true);
    }

    private static String lastWords(TicketingServer server) {
        return server.broken()
                .toCompletableFuture()
                .orTimeout(90, TimeUnit.SECONDS)
                .join();
    }

    private TicketingServer start() {
        ServerFlags flags = ServerFlags.NONE
                .with(ServerSettings.LISTEN, List.of("0.3=127.0.0.1:0"))
                .with(ServerSettings.DATA_DIRECTORY, data().toString())
                .with(ServerSettings.CONSECUTIVE_TOKENS, "on");
        StartOutcome outcome = TicketingServer.start(
                ((ConfigOutcome.Valid) ServerConfigReader.read(Optional.empty(), Map.of(), flags)).config());
        assertThat(outcome).isInstanceOf(StartOutcome.Started.class);
        return ((StartOutcome.Started) outcome).server();
    }

    private static RawSocket client(TicketingServer server) throws IOException {
        return RawSocket.connected03(server.addresses().getFirst().address());
    }
}
