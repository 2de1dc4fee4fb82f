package io.ticketing.lock;

import io.ticketing.client.AcquireOutcome;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Requests that stay queued though their callers have left. The next caller who would ask the same takes one over: otherwise a few
 * threads that try a held key every 10 ms would fill the client's limit of requests, and the key's queue. Any thread.
 */
final class AbandonedRequests {
    private final Map<LockRequest.Terms, Set<LockRequest>> byTerms = new HashMap<>();

    /** One that does not wait is of no use to others: its answer would be older than their question. */
    synchronized void add(LockRequest request) {
        if (request.terms.waits() && !request.hasEnded()) {
            byTerms.computeIfAbsent(request.terms, terms -> new LinkedHashSet<>())
                    .add(request);
        }
    }

    /** To be called for each request after it has ended. */
    synchronized void remove(LockRequest request) {
        Set<LockRequest> alike = byTerms.get(request.terms);
        if (alike != null && alike.remove(request) && alike.isEmpty()) {
            byTerms.remove(request.terms);
        }
    }

    /** The one with these terms that was left first, whose outcome now goes to this receiver. */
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
