import io.ticketing.client.ClientOptions;
import io.ticketing.client.ConnectionState;
import io.ticketing.lock.HeldLock;
import io.ticketing.lock.Locks;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.ClientToken;
import io.ticketing.shedlock.TicketingLockProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;

/**
 * Three instances of a healthy application, with markers, a leader, ShedLock's jobs and a mutex. The arguments are the
 * server's address, the file of a client token, and the mutex's key. With a file as the fourth argument, the program is
 * another team's client instead. That one uses only the mutex, and hangs under it once the file exists.
 */
final class Shop {
    private Shop() {}

    private interface Step {
        void run() throws Throwable;
    }

    public static void main(String[] arguments) throws InterruptedException, IOException {
        ClientOptions options = ClientOptions.to(AddressText.clients(arguments[0]).getFirst())
                .withClientToken(ClientToken.of(Files.readString(Path.of(arguments[1]))));
        String key = arguments[2];
        if (arguments.length > 3) {
            Locks locks = connect(options);
            repeat(() -> work(locks, key, () -> Files.exists(Path.of(arguments[3]))));
            return;
        }
        for (int instance = 0; instance < 3; instance++) {
            Locks locks = connect(options);
            LockingTaskExecutor jobs = new DefaultLockingTaskExecutor(new TicketingLockProvider(locks, "jobs:"));
            repeat(() -> leaveMarker(locks));
            repeat(() -> lead(locks));
            repeat(() -> runJob(jobs, "cleanup", Duration.ofMinutes(10), Duration.ZERO));
            repeat(() -> runJob(jobs, "report", Duration.ofMinutes(10), Duration.ofSeconds(3)));
            // This job's lease always expires.
            repeat(() -> runJob(jobs, "digest", Duration.ofSeconds(3), Duration.ofSeconds(3)));
            Locks refunds = connect(options);
            repeat(() -> work(refunds, key, () -> false));
        }
    }

    /** Waits for the connection, because a try allows only two seconds for it, and the machine is busy starting servers. */
    private static Locks connect(ClientOptions options) throws InterruptedException {
        CountDownLatch connected = new CountDownLatch(1);
        Locks locks = Locks.connect(options.withOnConnection(state -> {
            if (state instanceof ConnectionState.Connected) {
                connected.countDown();
            }
        }));
        connected.await();
        return locks;
    }

    /** Ends the program at the first failure, so that a silent application cannot pass for a healthy one. */
    private static void repeat(Step step) {
        Thread.ofPlatform().start(() -> {
            try {
                while (true) {
                    step.run();
                }
            } catch (Throwable failure) {
                failure.printStackTrace();
                Runtime.getRuntime().halt(1);
            }
        });
    }

    private static void leaveMarker(Locks locks) throws InterruptedException {
        String key = "seen:" + UUID.randomUUID();
        locks.tryAcquire(key, Duration.ofSeconds(10)).orElseThrow();
        if (locks.tryAcquire(key, Duration.ofSeconds(10)).isPresent()) {
            throw new IllegalStateException("The marker " + key + " did not stop a duplicate.");
        }
        Thread.sleep(500);
    }

    private static void lead(Locks locks) throws InterruptedException {
        try (HeldLock term = locks.acquire("scheduler", Duration.ofHours(1), Duration.ofSeconds(60))) {
            Thread.sleep(term.remainingLease().minusSeconds(8));
        }
    }

    /** Like a cron expression, starts the job on all instances at once, every five seconds. */
    private static void runJob(LockingTaskExecutor jobs, String name, Duration atMost, Duration atLeast)
            throws Throwable {
        Thread.sleep(5_000 - System.currentTimeMillis() % 5_000);
        LockingTaskExecutor.Task task = () -> Thread.sleep(200);
        jobs.executeWithLock(task, new LockConfiguration(Instant.now(), name, atMost, atLeast));
    }

    private static void work(Locks locks, String key, BooleanSupplier hangs) throws InterruptedException {
        try (HeldLock _ = locks.acquire(key, Duration.ofMinutes(10), Duration.ofMinutes(10))) {
            do {
                Thread.sleep(50);
            } while (hangs.getAsBoolean());
        }
        Thread.sleep(500);
    }
}
