package io.ticketing.lock;

import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.OwnerSource;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** What the locks of one {@link Locks} share: the client, abandoned requests, and the releases that closing has to wait for. Any thread. */
final class LockConnection {
    final AbandonedRequests abandoned = new AbandonedRequests();

    private final TicketingClient client;
    private final OwnerSource owners = new OwnerSource(new SecureRandom());
    private final Set<CompletableFuture<ReleaseOutcome>> releases = ConcurrentHashMap.newKeySet();

    LockConnection(TicketingClient client) {
        this.client = client;
    }

    void send(LockRequest request) {
        LockRequest.Terms terms = request.terms;
        AcquireRequest acquire =
                new AcquireRequest(KeySet.of(terms.key()), terms.waitSeconds(), terms.leaseSeconds(), owners.next());
        var unused = client.acquire(acquire, request).whenComplete((outcome, bug) -> {
            request.end(outcome, bug);
            abandoned.remove(request);
        });
    }

    boolean isConnected() {
        return client.connection() instanceof ConnectionState.Connected;
    }

    @SuppressWarnings("UndefinedEquals") // The very same future is meant.
    CompletableFuture<ReleaseOutcome> release(Key key, long fencingToken) {
        CompletableFuture<ReleaseOutcome> release = client.release(new ReleaseRequest(KeySet.of(key), fencingToken));
        releases.add(release);
        return release.whenComplete((outcome, failure) -> releases.remove(release));
    }

    void close() {
        List.copyOf(releases).forEach(CompletableFuture::join);
        client.close();
    }
}
