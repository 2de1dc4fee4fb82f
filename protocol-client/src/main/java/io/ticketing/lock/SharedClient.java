package io.ticketing.lock;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.Refusal;
import io.ticketing.client.TicketingClient;
import io.ticketing.client.WireTap;
import io.ticketing.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The client of one {@link Locks} instance, with its requests in flight. This class is thread-safe.
 *
 * <p>After {@link #retire}, it sends no more acquires. A release after that opens a new client, which is closed as soon
 * as no release is in flight.
 */
final class SharedClient {
    static final AcquireOutcome CLOSED =
            new AcquireOutcome.Refused(new Refusal(Refusal.Reason.CLOSED, Problem.of("closed.client")));

    private final TicketingClient client;
    private final Supplier<TicketingClient> reopen;
    private final Set<CompletableFuture<?>> acquires = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<CompletableFuture<?>> releases = Collections.newSetFromMap(new IdentityHashMap<>());
    private @Nullable TicketingClient lateClient;
    private boolean isRetired;

    SharedClient(TicketingClient client, Supplier<TicketingClient> reopen) {
        this.client = client;
        this.reopen = reopen;
    }

    /**
     * Sends an acquire. The acquire counts as in flight until the {@code receiver} callback returns, by which time the
     * release of an unwanted grant has begun.
     */
    void acquire(AcquireRequest request, WireTap tap, BiConsumer<AcquireOutcome, Throwable> receiver) {
        CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
        TicketingClient open = beginAcquire(ended);
        CompletableFuture<AcquireOutcome> outcome =
                open == null ? CompletableFuture.completedFuture(CLOSED) : open.acquire(request, tap);
        var unused = outcome.whenComplete(receiver).whenComplete((answer, bug) -> end(ended));
    }

    /**
     * Runs work that ends a grant, such as a release. The client that the work gets stays open until the work's future
     * completes, and so long the work counts as a release in flight.
     */
    <T> CompletableFuture<T> release(Function<TicketingClient, CompletableFuture<T>> work) {
        CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
        return work.apply(beginRelease(ended)).whenComplete((answer, bug) -> end(ended));
    }

    private synchronized @Nullable TicketingClient beginAcquire(CompletableFuture<?> ended) {
        if (isRetired) {
            return null;
        }
        acquires.add(ended);
        return client;
    }

    private synchronized TicketingClient beginRelease(CompletableFuture<?> ended) {
        if (isRetired && lateClient == null) {
            lateClient = reopen.get();
        }
        releases.add(ended);
        return lateClient == null ? client : lateClient;
    }

    @SuppressWarnings("UndefinedEquals") // Both sets compare by identity.
    private void end(CompletableFuture<@Nullable Void> ended) {
        synchronized (this) {
            acquires.remove(ended);
            releases.remove(ended);
        }
        ended.complete(null);
        TicketingClient unused = takeUnusedLateClient();
        if (unused != null) {
            unused.close();
        }
    }

    synchronized ConnectionState state() {
        return isRetired ? new ConnectionState.Closed() : client.connection();
    }

    boolean isConnected() {
        return state() instanceof ConnectionState.Connected;
    }

    /**
     * Returns a future for each acquire whose grant can still arrive. The list is empty while there is no connection.
     */
    synchronized List<CompletableFuture<?>> answerableAcquires() {
        return isConnected() ? new ArrayList<>(acquires) : List.of();
    }

    synchronized boolean hasAcquires() {
        return !acquires.isEmpty();
    }

    /** Returns a future that completes when the releases that are in flight now have ended. */
    synchronized CompletableFuture<Void> endOfReleases() {
        return CompletableFuture.allOf(releases.toArray(new CompletableFuture<?>[0]));
    }

    /**
     * Closes the client when its releases have ended, and blocks until it has withdrawn its acquires and released the
     * grants that still came.
     */
    void retire() {
        synchronized (this) {
            isRetired = true;
        }
        endOfReleases().join();
        client.close();
    }

    private synchronized @Nullable TicketingClient takeUnusedLateClient() {
        if (!releases.isEmpty()) {
            return null;
        }
        TicketingClient taken = lateClient;
        lateClient = null;
        return taken;
    }
}
