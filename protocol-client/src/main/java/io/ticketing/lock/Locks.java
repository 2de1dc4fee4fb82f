package io.ticketing.lock;

import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.net.Route;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;

/**
 * Acquires locks from one server or cluster. This class is thread-safe, and a program needs only one instance.
 *
 * <pre>{@code
 * try (HeldLock lock = locks.acquire("order:42", Duration.ofSeconds(10), Duration.ofSeconds(60))) {
 *     orders.ship(42, lock.fencingToken());
 * }
 * }</pre>
 *
 * <p>A key is 1 to 128 bytes of UTF-8 without spaces or line endings. A lease must be positive and at most 65,535
 * seconds, and is rounded up to whole seconds. An invalid key or lease causes an {@link IllegalArgumentException}. On
 * wire 0.4, a lease over 250 seconds is refused.
 *
 * <p>A wait can have any length, and zero or less means no wait. One request waits at most 255 seconds, so a longer
 * wait consists of several requests, and each starts at the end of the queue. Any number of callers may wait: those
 * beyond {@link ClientOptions#maxInFlight()} are queued in this program.
 *
 * <p>A wait continues while the service is unreachable or has no leader, and the outage is logged. If the service is
 * still unavailable when the wait ends, but after two seconds at the earliest, a {@link LockException} is thrown. It is
 * thrown at once if the server is full or rejects the client, for example because the client token is wrong. A
 * rejected client tries again every five seconds, so later calls can succeed. A
 * {@linkplain HeldLock#close() release} outlasts both an outage and a rejection.
 *
 * <p>A grant that is not {@linkplain LeaseEstimate#isUsable() usable}, for example after a long pause of this program,
 * never reaches the caller. The library releases it and requests the lock again.
 */
public final class Locks implements AutoCloseable {
    private static final Duration DEFAULT_GRACE = Duration.ofSeconds(2);

    private final LockConnection connection;
    private final ThreadHolds holds = new ThreadHolds();

    Locks(LockConnection connection) {
        this.connection = connection;
    }

    /**
     * Connects without a client token and without TLS. It returns at once, and keeps reconnecting in the background
     * until it is closed.
     *
     * @param addresses the server's {@code host:port}, or a comma-separated list of all nodes of a cluster
     * @throws IllegalArgumentException if an address is not valid
     */
    public static Locks connect(String addresses) {
        return connect(ClientOptions.to(HostPort.DEFAULT).withAddresses(AddressText.clients(addresses)));
    }

    /**
     * Connects with these options. It returns at once, and keeps reconnecting in the background until it is closed.
     *
     * <p>The connection listener of the options is called in order on a separate thread, so it may acquire locks and
     * call {@link #close}. While it blocks, the last 64 changes are queued for it. Its last call may come after
     * {@code close} has returned.
     */
    public static Locks connect(ClientOptions options) {
        return connect(options, Route.DIRECT);
    }

    /** Connects like {@link #connect(ClientOptions)}, and makes all connections along the route, such as a proxy. */
    public static Locks connect(ClientOptions options, Route route) {
        return connectWith(options, adjusted -> NettyTicketingClient.open(adjusted, route));
    }

    /**
     * Connects like {@link #connect(ClientOptions, Route)}, but takes the client token from a file and not from the
     * options. The file is read again at each reconnect, so it may appear or change while the program runs.
     *
     * @param route {@link Route#DIRECT}, unless there is a proxy
     * @param tokenFile a file that contains only the token; whitespace around the token is ignored
     */
    public static Locks connect(ClientOptions options, Route route, Path tokenFile) {
        return connectWith(options, adjusted -> NettyTicketingClient.open(adjusted, route, tokenFile));
    }

    private static Locks connectWith(ClientOptions options, Function<ClientOptions, NettyTicketingClient> open) {
        NettyTicketingClient client =
                open.apply(options.withOnConnection(new ConnectionListenerThread(options.onConnection())));
        SharedClient shared = new SharedClient(client, client::openAnother);
        return new Locks(new LockConnection(shared, options.maxInFlight(), options.retry(), new SystemScheduler()));
    }

    /**
     * Blocks until the lock is granted. It is not reentrant: a holder that acquires the same key again waits for
     * itself.
     *
     * @param wait how long to wait if the key is held
     * @param lease how long the lock lasts unless it is released earlier
     * @throws LockException with {@code TIMED_OUT} if the wait ends without a grant, or with another reason if the
     *     request fails
     * @throws InterruptedException if the thread is interrupted before or during the wait; a grant that arrives later
     *     is released
     */
    public HeldLock acquire(String key, Duration wait, Duration lease) throws InterruptedException {
        Acquisition acquisition = acquisition(key, wait, lease);
        return runInterruptibly(acquisition).orElseThrow(acquisition::timedOut);
    }

    /** Acquires the lock like {@link #acquire}, but returns empty if the wait ends without a grant. */
    public Optional<HeldLock> tryAcquire(String key, Duration wait, Duration lease) throws InterruptedException {
        return runInterruptibly(acquisition(key, wait, lease));
    }

    /**
     * Acquires the lock if it is free now, and otherwise returns empty. It blocks only for the server's answer, and
     * ignores interruption.
     *
     * @throws LockException if the request fails, for example because the service is unavailable
     */
    public Optional<HeldLock> tryAcquire(String key, Duration lease) {
        return acquireUninterruptibly(key, Duration.ZERO, lease);
    }

    /**
     * Acquires the lock like {@link #acquire}, but without blocking. The future completes on a thread of the library,
     * and the stages that you attach to it may block that thread. If you cancel or complete the returned future
     * yourself, a grant that arrives later is released. Cancelling a dependent stage has no such effect.
     */
    public CompletableFuture<HeldLock> acquireAsync(String key, Duration wait, Duration lease) {
        Acquirer acquirer = Acquirer.asynchronous(connection.holders.warnsOfLongHolds());
        Acquisition acquisition = new Acquisition(connection, Key.of(key), wait, lease, acquirer);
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

    /**
     * Returns a {@link Lock} for the key, whose grants each have this lease. It sends no request, and you do not need
     * to cache the result.
     */
    public TicketingLock asLock(String key, Duration lease) {
        return new TicketingLock(this, holds, Key.of(key), Acquisition.checkedLease(lease));
    }

    /**
     * Lists the locks that were acquired through this instance and are {@linkplain HeldLock#isHeld() held} now, the
     * oldest first. It does not contact the server, so the list can contain a lock that was released by force.
     */
    public List<HeldLockInfo> heldLocks() {
        return connection.holders.describe();
    }

    /**
     * Logs a warning once for each lock that is held for longer than the limit, and once more if its lease ends without
     * a release. Each warning has the key, the fencing token, the present stack of the thread that acquired the lock,
     * and the stack of the call that acquired it. The logger is {@code io.ticketing.lock.HeldLock}.
     *
     * <p>The warnings are off by default. While they are on, each acquire captures a stack and sets a timer. A new limit
     * also applies to the locks that are held already. Use {@link HeldLock#letExpire} for a lock that is never meant to
     * be released, and {@link HeldLock#warnIfHeldLongerThan} for one that is meant to be held for long.
     *
     * @param limit the time since the grant; zero turns the warnings off
     * @return this instance
     * @throws IllegalArgumentException if the limit is negative
     */
    public Locks warnOfHoldsLongerThan(Duration limit) {
        connection.holders.warnAfter(HoldWarnings.checkedLimit(limit));
        return this;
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
        Acquirer acquirer = Acquirer.blocking(connection.holders.warnsOfLongHolds());
        return new Acquisition(connection, Key.of(key), wait, lease, acquirer);
    }

    /** Closes this instance like {@link #close(Duration)}, with a grace period of two seconds. */
    @Override
    public void close() {
        close(DEFAULT_GRACE);
    }

    /**
     * Refuses all waiting and later acquires with {@code REFUSED}, and closes the connection. It ignores interruption.
     *
     * <p>The program may exit as soon as this method returns. So it first waits, for at most the grace period, until
     * the locks of other threads have been released or their leases have ended. Within that period it also waits up to
     * two seconds for the answers to the acquires in flight, and releases their grants. Whatever the grace period is,
     * it then finishes the releases in flight, withdraws the remaining acquires, and releases any grant that was on its
     * way. Releases that have failed so far get a last attempt, and each that stays unconfirmed is logged. If no lock
     * is held or requested, it returns at once.
     *
     * <p>It does not wait for a lock that the calling thread acquired, even if that thread has passed the lock to a
     * worker. Wait for such a worker first, or acquire its lock with {@link #acquireAsync}, whose locks belong to no
     * thread.
     *
     * <p>It never releases a lock that a caller holds, because the work under the lock may still be running. While the
     * program runs, the holder can release the lock later, over a new connection.
     *
     * @param grace the grace period; zero or less means none. If this method is called several times, the first value
     *     applies
     */
    public void close(Duration grace) {
        connection.close(Math.max(0, TimeUnit.NANOSECONDS.convert(grace)));
    }
}
