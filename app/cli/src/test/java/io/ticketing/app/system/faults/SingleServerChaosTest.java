package io.ticketing.app.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.testing.TicketingProcess;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.results.DrillPlan;
import io.ticketing.app.drills.run.Histories;
import io.ticketing.app.drills.run.Load;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.history.History;
import io.ticketing.lock.HeldLock;
import io.ticketing.lock.LockException;
import io.ticketing.lock.Locks;
import io.ticketing.protocol.HostPort;
import io.ticketing.testing.OrderlyStops;
import io.ticketing.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects one fault after another into a single server, under load on both protocol versions. It
 * uses the same properties for minutes and seed as {@link ChaosTest}. With a data directory, fencing tokens are consecutive,
 * so a grant that the server forgot shows up as a duplicate token.
 */
@Tag("failures")
final class SingleServerChaosTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int MAX_FAULT_MILLIS = 4_000;
    private static final int WORKERS = 4;
    private static final DrillPlan WORK = new DrillPlan(
            Fault.BY_HAND, WORKERS, 4, 10, ChaosRun.LEASE_SECONDS, Duration.ZERO, Duration.ZERO, Duration.ZERO);

    private final long seed = Long.getLong("ticketing.chaos.seed", 1);
    private final Random random = new Random(seed);
    private final HostPort wire03 = TestPorts.next();
    private final HostPort wire04 = TestPorts.next();
    private final List<Process> processes = new ArrayList<>();
    private final List<Load> loads = new ArrayList<>();
    private final LateGrants lateGrants = new LateGrants();
    private final ForgottenChanges forgotten = new ForgottenChanges();
    private Storage storage = Storage.PLAIN;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private enum Storage {
        PLAIN("--consecutive-tokens"),
        EVERY_REPLY("--consecutive-tokens", "--keep-locks"),
        MEMORY("--in-memory");

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        private final List<String> flags;

        Storage(String... flags) {
            this.flags = List.of(flags);
        }
    }

    private enum ServerFault {
        POWER_CUT,
        KILLED,
        STOPPED,
        PAUSED,
        DISK_FULL,
        NO_HANDLES
    }

    @Test
    void aPlainServerGivesNoKeyTwoHoldersAndLosesNoLongLease() throws Exception {
        run(length(), List.of(ServerFault.values()));
    }

    @Test
    void withKeepLocksNoKeyIsHeldTwiceAndNoLockIsLost() throws Exception {
        storage = Storage.EVERY_REPLY;
        run(length(), List.of(ServerFault.values()));
    }

    /** A server in memory forgets its locks when it exits, so it gets fewer kinds of faults and less time. */
    @Test
    void aServerInMemorySurvivesPausesAndClosingClients() throws Exception {
        storage = Storage.MEMORY;
        run(length().dividedBy(5), List.of(ServerFault.PAUSED, ServerFault.NO_HANDLES));
    }

    private static Duration length() {
        return Duration.ofMinutes(Long.getLong("ticketing.chaos.minutes", 1));
    }

    private void run(Duration length, List<ServerFault> faults) throws Exception {
        long end = System.nanoTime() + length.toNanos();
        System.out.println("Chaos of seed " + seed + ", log in " + directory + ".");
        start();
        try (NettyTicketingClient client03 =
                        NettyTicketingClient.open(ClientOptions.to(wire03).withoutRetry());
                NettyTicketingClient client04 =
                        NettyTicketingClient.open(ClientOptions.to(wire04).withoutRetry());
                Locks witness = Locks.connect(wire03.toString())) {
            for (int round = 0; System.nanoTime() < end; round++) {
                // Each round has its own keys, so that its requests and replies can be checked separately.
                for (NettyTicketingClient client : List.of(client03, client04)) {
                    loads.add(new Load(WORK, client, random, round + "-", _ -> {}));
                    loads.getLast().start();
                }
                runWithFault(faults.getFirst(), witness);
                for (int i = 0; i < 5; i++) {
                    runWithFault(faults.get(random.nextInt(faults.size())), witness);
                }
                checkHistory();
                checkOrderlyStops();
            }
        } finally {
            loads.forEach(Load::close);
            server().destroyForcibly().waitFor();
        }
    }

    private void checkOrderlyStops() throws Exception {
        List<ClientOptions> ports = List.of(ClientOptions.to(wire03), ClientOptions.to(wire04));
        OrderlyStops.assertClosingStrandsNoKey(ports);
        OrderlyStops.assertNoKeyIsStranded(ports, () -> {
            inflict(ServerFault.STOPPED, 0);
            start();
        });
    }

    private void runWithFault(ServerFault fault, Locks witness) throws IOException, InterruptedException {
        int millis = random.nextInt(MAX_FAULT_MILLIS);
        System.out.println(fault + " for " + millis + " ms");
        awaitGrants();
        if (fault == ServerFault.POWER_CUT) {
            UnflushedWrites.track(server().pid(), data());
            awaitGrants();
        }
        // Closing this lock throws if the server has forgotten it.
        try (HeldLock _ = witness.acquire("witness", PATIENCE, Duration.ofHours(1))) {
            // Inject the fault either just after that grant was acknowledged, or in the middle of a later flush.
            TimeUnit.MILLISECONDS.sleep(random.nextBoolean() ? 0 : random.nextInt(100));
            long beganNanos = System.nanoTime();
            inflict(fault, millis);
            awaitGrants();
            if (storage == Storage.PLAIN && fault != ServerFault.STOPPED && fault != ServerFault.PAUSED) {
                forgotten.onCrash(beganNanos, System.nanoTime());
            }
            // After a long outage, the client that holds the key "witness" reconnects later than the workers.
            Optional<HeldLock> second = await().atMost(PATIENCE)
                    .ignoreException(LockException.class)
                    .until(() -> witness.tryAcquire("witness", Duration.ZERO, Duration.ofHours(1)), _ -> true);
            assertThat(second).isEmpty();
        }
    }

    private void inflict(ServerFault fault, int millis) throws IOException, InterruptedException {
        Process server = server();
        if (fault == ServerFault.PAUSED && storage != Storage.EVERY_REPLY) {
            lateGrants.onPauseOfServerInMemory();
        }
        switch (fault) {
            case POWER_CUT, KILLED -> server.destroyForcibly().waitFor();
            case STOPPED -> {
                server.destroy();
                assertThat(server.waitFor()).isZero();
            }
            case PAUSED -> signal("-STOP");
            case DISK_FULL -> ProcessLimits.fillDisk(server.pid());
            case NO_HANDLES -> ProcessLimits.takeFreeHandles(server.pid());
        }
        TimeUnit.MILLISECONDS.sleep(millis);
        switch (fault) {
            case POWER_CUT -> System.out.println("  " + UnflushedWrites.lose(data()) + " writes were lost");
            case KILLED, STOPPED -> {}
            case PAUSED -> signal("-CONT");
            case DISK_FULL -> ProcessLimits.makeRoomOnDisk(server.pid());
            case NO_HANDLES -> ProcessLimits.restoreHandleLimit(server.pid());
        }
    }

    private void signal(String name) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-c", "kill " + name + " " + server().pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    /**
     * Waits for new grants. Meanwhile it restarts the server if it has exited, as systemd does unless the exit code is
     * 2.
     */
    private void awaitGrants() {
        long enough = grants() + 20L * WORKERS;
        await().atMost(PATIENCE).until(() -> {
            if (!server().isAlive()) {
                assertThat(server().exitValue()).isIn(0, 10, 128 + 9);
                start();
            }
            return grants() >= enough;
        });
    }

    private long grants() {
        return loads.stream().mapToLong(Load::grants).sum();
    }

    private void checkHistory() {
        loads.forEach(Load::close);
        History history = forgotten.excuse(
                Histories.merge(loads.stream().map(Load::history).toList()));
        loads.clear();
        Histories.assertNoViolations(history);
        lateGrants.check(history);
        System.out.println(history.operations().size() + " calls and returns were checked.");
    }

    private void start() throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "serve",
                "--listen=0.3=" + wire03,
                "--listen=0.4=" + wire04,
                "--observer=127.0.0.1:0",
                "--stop-with-stdin"));
        arguments.addAll(storage.flags);
        ProcessBuilder serve = TicketingProcess.fromJars(directory, arguments);
        serve.environment().put("XDG_STATE_HOME", directory.toString());
        Process server = serve.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("server.log").toFile()))
                .start();
        processes.add(server);
    }

    private Process server() {
        return processes.getLast();
    }

    private Path data() {
        return directory.resolve("ticketing").resolve(storage == Storage.PLAIN ? "single-" + wire03.port() : "single");
    }
}
