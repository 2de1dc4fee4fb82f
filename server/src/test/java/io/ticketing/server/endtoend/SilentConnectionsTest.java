package io.ticketing.server.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.net.FileHandles;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that a client is served while thousands of other connections send nothing, with either wire protocol version.
 */
@Tag("slow")
class SilentConnectionsTest {
    private static final int SILENT = 5_000;
    /** The server has room for the silent connections and two clients. */
    private static final int LIMIT = SILENT + 2;
    /** Each connection needs two file descriptors, because both its ends are in this process. */
    private static final int FILES = 2 * SILENT + 1_000;

    private final List<RawSocket> silent = new ArrayList<>();
    private TestServer server;
    private LogLines log;
    private int token;

    @BeforeEach
    void start() {
        long free = freeFiles();
        assumeTrue(
                free >= FILES,
                () -> SILENT + " connections need " + FILES + " open files and " + free
                        + " are left; raise the limit with ulimit -n");
        log = new LogLines();
        server = TestServer.start(new LockLimits(1_024, 65_536, 1_000_000, LIMIT, 4_096));
    }

    private static long freeFiles() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount() - system.getOpenFileDescriptorCount()
                : Long.MAX_VALUE;
    }

    @AfterEach
    void stop() {
        silent.forEach(RawSocket::close);
        if (server != null) {
            server.close();
            log.close();
        }
    }

    /** Both wires are tested at once, so that the ten seconds pass only once. */
    @Test
    void silentConnectionsAffectNoClientAndAreClosedAfterTenSeconds() throws IOException {
        WireVersion[] wires = WireVersion.values();
        try (Worker old = new Worker(WireVersion.V0_3);
                Worker current = new Worker(WireVersion.V0_4)) {
            for (int i = 0; i < SILENT; i++) {
                silent.add(server.beforeHandshake(wires[i % wires.length]));
                if (i % 50 == 0 || i == SILENT - 1) {
                    old.acquireAndRelease();
                    current.acquireAndRelease();
                }
            }
            await().until(() -> server.read(it -> it.figures().acceptedCount()) == LIMIT);

            await().until(() -> {
                old.acquireAndRelease();
                current.acquireAndRelease();
                return server.read(it -> it.figures().openCount()) == 2;
            });
        }
        assertThat((long) server.read(it -> it.figures().refusedCount())).isEqualTo(SILENT);
        assertThat(log.lines()).hasSizeBetween(1, SILENT);
    }

    @ParameterizedTest
    @EnumSource
    void aConnectionThatLosesItsSpareSeatIsClosedAtOnceAndLoggedOnce(WireVersion wire) throws IOException {
        try (Worker worker = new Worker(wire)) {
            for (int i = 1; i < LIMIT; i++) {
                silent.add(server.beforeHandshake(wire));
            }
            server.awaitConnections(LIMIT);
            log.clear();
            try (RawSocket over = server.beforeHandshake(wire)) {
                for (int i = FileHandles.ofThisProcess().spareSeats(); i > 0; i--) {
                    silent.add(server.beforeHandshake(wire));
                }
                over.readToTheEnd();
            }
            worker.acquireAndRelease();
            assertThat(log.lines())
                    .filteredOn(line -> line.contains("limit of " + LIMIT + " connections"))
                    .hasSize(1);
        }
    }

    /**
     * A client that numbers its requests, as wire 0.4 requires. It can predict its fencing tokens, because the
     * clients take turns.
     */
    private final class Worker implements AutoCloseable {
        private final RawSocket socket;
        private final WireVersion wire;
        private int rounds;

        Worker(WireVersion wire) throws IOException {
            this.socket = server.client(wire);
            this.wire = wire;
        }

        void acquireAndRelease() throws IOException {
            rounds++;
            token++;
            switch (wire) {
                case V0_3 -> {
                    socket.exchange(Frames.acquire(0, 30, 1, "k"), Frames.granted(token, 1, "k"));
                    socket.exchange(Frames.release(token, "k"), Frames.released(token, "k"));
                }
                case V0_4 -> {
                    long id = 2L * rounds;
                    socket.exchange(Frames04.acquire(id - 1, 0, 30, "k"), Frames04.granted(id - 1, token));
                    socket.exchange(Frames04.release(id, token, "k"), Frames04.released(id));
                }
            }
        }

        @Override
        public void close() {
            socket.close();
        }
    }
}
