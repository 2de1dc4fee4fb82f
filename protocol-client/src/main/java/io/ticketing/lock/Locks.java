package io.ticketing.lock;

import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

/**
 * The locks of one server or cluster. Safe for any thread; a program needs one.
 *
 * <pre>{@code
 * try (HeldLock lock = locks.acquire("order:42", Duration.ofSeconds(10), Duration.ofSeconds(60))) {
 *     orders.ship(42, lock.fencingToken());
 * }
 * }</pre>
 *
 * <p>A key is 1..128 bytes of UTF-8 without spaces and line ends. A lease is above 0 and at most 65,535 seconds, and is rounded up to
 * seconds. Others throw {@link IllegalArgumentException}; wire 0.4 refuses a lease over 250 seconds. A wait is of any length, and none
 * if it is zero or less. One request waits 255 seconds at most, so a longer wait is made of several, and each starts at the end of the queue.
 * Any number of callers may wait: those beyond {@link ClientOptions#maxInFlight()} queue in this program.
 *
 * <p>A wait goes on while the service is unreachable or has no leader, and the outage is logged. If the service is still unavailable
 * when the wait ends, after two seconds at the earliest, {@link LockException} is thrown. It is thrown at once where waiting cannot
 * help, such as for a wrong client token, and when the server is full.
 *
 * <p>A grant that is not {@linkplain LeaseEstimate#isUsable() usable}, as after a long pause of this program, never reaches the caller.
 * It is released, and the lock is asked for again.
 */
public final class Locks implements AutoCloseable {
    private static final Duration DEFAULT_GRACE = Duration.ofSeconds(2);

    private final LockConnection connection;
    private final ThreadHolds holds = new ThreadHolds();

    Locks(LockConnection connection) {
        this.connection = connection;
    }

    /**
     * Without client token and TLS. Returns at once, and keeps connecting until closed.
     *
     * @param addresses {@code host:port} of the server, or of all nodes with commas between them
     * @throws IllegalArgumentException if these are no addresses
     */
    public static Locks connect(String addresses) {
        return connect(ClientOptions.to(HostPort.DEFAULT).withAddresses(AddressText.clients(addresses)));
    }

    /**
     * With these options. Returns at once, and keeps connecting until it is closed or rejected. The options' listener is told
     * in order on a thread of its own, so it may acquire and {@link #close}; while it blocks, the last 64 changes are kept for it. It may
     * hear of the end after {@code close} has returned.
     */
    public static Locks connect(ClientOptions options) {
        SharedClient client = new SharedClient(
                NettyTicketingClient.open(
                        options.withOnConnection(new ConnectionListenerThread(options.onConnection()))),
                () -> NettyTicketingClient.open(options.withOnConnection(ignored -> {})));
        return new Locks(new LockConnection(client, options.maxInFlight(), new SystemScheduler()));
    }

    /**
     * Blocks until the lock is granted. Not reentrant: a holder that asks again waits for itself.
     *
     * @throws LockException with {@code TIMED_OUT} when the wait ends
     * @throws InterruptedException before or while it waits; a grant that still comes is released
     */
    public HeldLock acquire(String key, Duration wait, Duration lease) throws InterruptedException {
        Acquisition acquisition = acquisition(key, wait, lease);
        return runInterruptibly(acquisition).orElseThrow(acquisition::timedOut);
    }

    /** As {@link #acquire}, but empty when the wait ends. */
    public Optional<HeldLock> tryAcquire(String key, Duration wait, Duration lease) throws InterruptedException {
        return runInterruptibly(acquisition(key, wait, lease));
    }

    /** The lock if it is free now. Blocks for the server's answer only, and ignores interruption. */
    public Optional<HeldLock> tryAcquire(String key, Duration lease) {
        return acquireUninterruptibly(key, Duration.ZERO, lease);
    }

    /**
     * As {@link #acquire}, without blocking. The future completes on a thread of the library, and the stages that you attach to it
     * may block that thread. If you cancel or complete the returned future yourself, a grant that still comes is released. Cancelling a
     * later stage has no such effect.
     */
    public CompletableFuture<HeldLock> acquireAsync(String key, Duration wait, Duration lease) {
        Acquisition acquisition = new Acquisition(connection, Key.of(key), wait, lease, Optional.empty());
        CompletableFuture<HeldLock> future = new CompletableFuture<>();
        var unusedEnd = future.whenComplete((held, failure) -> acquisition.result.complete(Optional.empty()));
        var unusedDelivery = acquisition.result.whenCompleteAsync(
                (held, failure) -> {
                    if (failure != null) {
                        future.completeExceptionally(failure);
                    } else if (held.isEmpty()) {
                        future.completeExceptionally(acquisition.timedOut());
                    } else if (!future.complete(held.get())) {
                        acquisition.abandon();
                    }
                },
                connection.scheduler::callBack);
        acquisition.start();
        return future;
    }

    /** The key as a {@link Lock}, each grant of which has this lease. Sends nothing, and need not be kept. */
    public TicketingLock asLock(String key, Duration lease) {
        return new TicketingLock(this, holds, Key.of(key), Acquisition.checkedLease(lease));
    }

    Optional<HeldLock> acquireUninterruptibly(String key, Duration wait, Duration lease) {
        Acquisition acquisition = acquisition(key, wait, lease);
        acquisition.start();
        try {
            return acquisition.result.join();
        } catch (CompletionException failed) {
            throw LockException.from(failed);
        }
    }

    private static Optional<HeldLock> runInterruptibly(Acquisition acquisition) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        acquisition.start();
        try {
            return acquisition.result.get();
        } catch (InterruptedException interrupted) {
            acquisition.abandon();
            throw interrupted;
        } catch (ExecutionException failed) {
            throw LockException.from(failed);
        }
    }

    private Acquisition acquisition(String key, Duration wait, Duration lease) {
        return new Acquisition(connection, Key.of(key), wait, lease, Optional.of(Thread.currentThread()));
    }

    /** As {@link #close(Duration)}, with a grace period of two seconds. */
    @Override
    public void close() {
        close(DEFAULT_GRACE);
    }

    /**
     * Refuses all waiting and later acquires with {@code REFUSED}, and ends the connection. Ignores interruption.
     *
     * <p>The program may exit as soon as this method returns. So it first waits, for the grace period at most, until the locks of
     * other threads have been released or their leases have ended. Within that period it also waits up to two seconds for the answers to
     * the acquires in flight, whose grants it releases. Then it waits for the releases in flight. If nothing is held or asked for, it
     * returns at once.
     *
     * <p>It does not wait for a lock that the calling thread itself blocked for, even if that thread has handed the lock to a worker. Wait
     * for such a worker first, or take its lock with {@link #acquireAsync}, whose locks belong to no thread.
     *
     * <p>It never releases a lock that a caller holds, because the work under it may still go on. While the program lives, the holder
     * can release it later, over a new connection. An acquire that is still queued at the server keeps the old connection open in the
     * background, for 255 seconds at most, so that its grant can be released too.
     *
     * @param grace none if it is zero or less; of several calls, the first one sets it
     */
    public void close(Duration grace) {
        connection.close(Math.max(0, TimeUnit.NANOSECONDS.convert(grace)));
    }
}
