package io.ticketing.lock;

import io.ticketing.client.AcquireOutcome;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Tracks requests that are still queued at the server although their callers have given up. The next caller with the
 * same key, wait and lease takes over such a request. Otherwise a few threads that try a held key every 10 ms would
 * exhaust the client's request limit and fill the key's queue. This class is thread-safe.
 */
final class AbandonedRequests {
    private final Map<LockRequest.Terms, Set<LockRequest>> byTerms = new HashMap<>();

    /**
     * Lets a later caller take over the request. A request with a wait of 0 is ignored, because the server would have
     * decided it before that caller asked.
     */
    synchronized void add(LockRequest request) {
        if (request.terms.waits() && !request.hasEnded()) {
            byTerms.computeIfAbsent(request.terms, terms -> new LinkedHashSet<>())
                    .add(request);
        }
    }

    /** Removes the request. Call this for every request after it has ended. */
    synchronized void remove(LockRequest request) {
        Set<LockRequest> alike = byTerms.get(request.terms);
        if (alike != null && alike.remove(request) && alike.isEmpty()) {
            byTerms.remove(request.terms);
        }
    }

    /**
     * Takes the oldest abandoned request with the same key, wait and lease, and redirects its outcome to the receiver.
     */
    synchronized Optional<LockRequest> takeOver(LockRequest.Terms terms, CompletableFuture<AcquireOutcome> receiver) {
        for (LockRequest request : byTerms.getOrDefault(terms, Set.of())) {
            if (request.handTo(receiver)) {
                remove(request);
                return Optional.of(request);
            }
        }
        return Optional.empty();
    }
}
