package io.ticketing.app.system.verdicts;

import io.ticketing.client.ClientOptions;
import io.ticketing.lock.HeldLock;
import io.ticketing.lock.LockException;
import io.ticketing.lock.LockException.Reason;
import io.ticketing.lock.Locks;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Sells seats with our library until it is stopped. The argument names a mode, as in {@code no-fencing}. */
final class Seller implements Callable<Void> {
    private static final Duration WAIT = Duration.ofSeconds(3);
    private static final Duration LEASE = Duration.ofSeconds(2);
    private static final Duration PAYMENT = Duration.ofMillis(300);
    private static final Duration RETRY = Duration.ofMillis(50);
    private static final int POOL_THREADS = 2;

    private enum Mode {
        CORRECT,
        NO_FENCING,
        TIME_OUT_AS_GRANT,
        BUSY_AS_GRANT,
        CRASH_ON_LOST_LOCK,
        POOL_CORRECT,
        POOL_THREAD_DIES
    }

    private final SeatStore store = new SeatStore();
    private final Mode mode;
    private final Locks locks;

    private Seller(Mode mode, Locks locks) {
        this.mode = mode;
        this.locks = locks;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        // Logback is on the class path, and would print every debug message.
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "WARN");
        Mode mode = Mode.valueOf(args[0].toUpperCase(Locale.ROOT).replace('-', '_'));
        try (Locks locks = connect()) {
            Seller seller = new Seller(mode, locks);
            if (mode == Mode.POOL_CORRECT || mode == Mode.POOL_THREAD_DIES) {
                try (ExecutorService pool = Executors.newFixedThreadPool(POOL_THREADS)) {
                    // One thread is always correct, because the drill's stalls would end them all, and the process too.
                    pool.invokeAll(List.of(seller, new Seller(Mode.POOL_CORRECT, locks)));
                }
            } else {
                seller.call();
            }
        }
    }

    private static Locks connect() {
        List<HostPort> nodes = AddressText.clients(System.getenv("TICKETING_SERVERS"));
        return Locks.connect(ClientOptions.to(nodes.getFirst())
                .withAddresses(nodes)
                .withIdentity(IdentityFingerprint.ofVariable(System.getenv(IdentityFingerprint.VARIABLE))));
    }

    @Override
    public Void call() throws IOException, InterruptedException {
        while (true) {
            try (HeldLock lock = locks.acquire("concert", WAIT, LEASE)) {
                sell(mode == Mode.NO_FENCING ? OptionalLong.empty() : OptionalLong.of(lock.fencingToken()));
            } catch (LockException failure) {
                handle(failure);
            }
        }
    }

    private void sell(OptionalLong token) throws IOException, InterruptedException {
        int seat = store.nextSeat(token);
        Thread.sleep(PAYMENT);
        store.addSale(token, seat);
    }

    private void handle(LockException failure) throws IOException, InterruptedException {
        Reason reason = failure.reason();
        System.out.println("No lock: " + reason);
        if (reason == Reason.LOST && (mode == Mode.CRASH_ON_LOST_LOCK || mode == Mode.POOL_THREAD_DIES)) {
            // The author does not expect that closing a lock can fail. A pool hides the exception in a future.
            throw failure;
        }
        if ((reason == Reason.TIMED_OUT && mode == Mode.TIME_OUT_AS_GRANT)
                || (reason == Reason.BUSY && mode == Mode.BUSY_AS_GRANT)) {
            sell(OptionalLong.empty());
        } else {
            Thread.sleep(RETRY);
        }
    }
}
