package io.ticketing.lock;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.Refusal;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The client of one {@link Locks} instance, with its requests in flight. This class is thread-safe.
 *
 * <p>After {@link #retire}, it sends no more acquires, and closes the client as soon as nothing is in flight. Closing
 * earlier could leave a key held until its lease ends, because the server treats a grant as delivered once it has
 * written it. A release after that opens a new client.
 */
final class SharedClient {
    static final AcquireOutcome CLOSED =
            new AcquireOutcome.Refused(new Refusal(Refusal.Reason.CLOSED, Problem.of("closed.client")));

    private final Supplier<TicketingClient> reopen;
    private final Set<CompletableFuture<?>> acquires = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<CompletableFuture<?>> releases = Collections.newSetFromMap(new IdentityHashMap<>());
    private @Nullable TicketingClient client;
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

    CompletableFuture<ReleaseOutcome> release(ReleaseRequest request) {
        CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
        return beginRelease(ended).release(request).whenComplete((answer, bug) -> end(ended));
    }

    private synchronized @Nullable TicketingClient beginAcquire(CompletableFuture<?> ended) {
        if (isRetired) {
            return null;
        }
        acquires.add(ended);
        return client;
    }

    private synchronized TicketingClient beginRelease(CompletableFuture<?> ended) {
        TicketingClient open = client == null ? reopen.get() : client;
        client = open;
        releases.add(ended);
        return open;
    }

    @SuppressWarnings("UndefinedEquals") // Both sets compare by identity.
    private void end(CompletableFuture<@Nullable Void> ended) {
        synchronized (this) {
            acquires.remove(ended);
            releases.remove(ended);
        }
        ended.complete(null);
        closeIfUnused();
    }

    synchronized ConnectionState state() {
        return client == null ? new ConnectionState.Closed() : client.connection();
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

    /** Returns a future for each release in flight. */
    synchronized List<CompletableFuture<?>> releases() {
        return new ArrayList<>(releases);
    }

    synchronized boolean isRetired() {
        return isRetired;
    }

    void retire() {
        synchronized (this) {
            isRetired = true;
        }
        closeIfUnused();
    }

    /**
     * Closes the client if {@link Locks} has been closed and no reply is expected any more. This method may block until
     * the I/O thread ends, unless it is called on that thread.
     */
    void closeIfUnused() {
        TicketingClient unused = takeIfUnused();
        if (unused != null) {
            unused.close();
        }
    }

    private synchronized @Nullable TicketingClient takeIfUnused() {
        if (!isRetired || !releases.isEmpty() || (hasAcquires() && isConnected())) {
            return null;
        }
        TicketingClient taken = client;
        client = null;
        return taken;
    }
}
