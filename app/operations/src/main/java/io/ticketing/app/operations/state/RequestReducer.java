package io.ticketing.app.operations.state;

import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Updates the list of the operator's requests. An outcome comes from the reply. The key's next holder comes from the
 * observed keys and events, and is "not yet known" until they arrive.
 */
final class RequestReducer {
    private static final int MAX_ENTRIES = 200;

    /**
     * The limit on single requests in the whole list. It is needed because one entry, a force release of several locks,
     * can contain many requests.
     */
    private static final int MAX_SINGLE_REQUESTS = 100_000;

    private RequestReducer() {}

    static List<RequestEntry> started(List<RequestEntry> requests, RequestEntry entry) {
        List<RequestEntry> next = new ArrayList<>(requests.size() + 1);
        next.add(entry);
        int parts = 0;
        for (RequestEntry earlier : requests) {
            parts += earlier.singleRequests().size();
            // The operator needs these entries to cancel a wait or to release a lock.
            boolean isNeeded = earlier.isWaiting() || earlier.isHeld();
            if (isNeeded || (next.size() < MAX_ENTRIES && parts <= MAX_SINGLE_REQUESTS)) {
                next.add(earlier);
            }
        }
        return List.copyOf(next);
    }

    static List<RequestEntry> running(List<RequestEntry> requests) {
        return requests.stream().filter(RequestEntry::isRunning).toList();
    }

    static List<RequestEntry> change(List<RequestEntry> requests, long id, UnaryOperator<RequestEntry> change) {
        return each(requests, entry -> entry.id() == id ? change.apply(entry) : entry);
    }

    /**
     * Ends the running requests when the console disconnects, because no reply will come and another server's state
     * reveals nothing about them. A force release of several locks keeps its outcomes so far, and gets the rest when
     * the closed connection fails its remaining releases.
     */
    static List<RequestEntry> left(List<RequestEntry> requests) {
        return each(
                requests,
                entry -> entry.status() instanceof RequestStatus.Running
                        ? entry.withStatus(new RequestStatus.Left())
                        : entry);
    }

    /** Updates the requests after a server without a data directory has restarted and so lost all locks. */
    static List<RequestEntry> serverRestarted(List<RequestEntry> requests) {
        return each(requests, entry -> entry.withStatus(entry.status().afterRestart(entry.isAcquire())));
    }

    /**
     * Ends a request. If a release shows that its token is gone, the entry of the acquire that got the token is updated
     * too.
     */
    static List<RequestEntry> ended(
            List<RequestEntry> requests, long id, RequestStatus end, long nowNanos, KeyMirror keys) {
        List<RequestEntry> next = change(
                requests,
                id,
                entry -> RequestEvidence.byHolder(entry.ended(end, nowNanos), keys.holder(entry.key()), false));
        return next.stream()
                .filter(entry -> entry.id() == id && !entry.isAcquire() && tokenIsGone(entry.status()))
                .findFirst()
                .map(release ->
                        each(next, entry -> RequestEvidence.noLongerOurs(entry, release.key(), release.fencingToken())))
                .orElse(next);
    }

    private static boolean tokenIsGone(RequestStatus status) {
        return status instanceof RequestStatus.Released
                || status instanceof RequestStatus.NotCurrent
                || status instanceof RequestStatus.NoLongerHeld;
    }

    /**
     * Updates every request whose key is affected by these changes.
     *
     * @param areFinal false for the keys of a node without a leader, which may yet commit a request that they do not show
     */
    static List<RequestEntry> reconciled(
            List<RequestEntry> requests, Changes changes, KeyMirror keys, boolean areFinal) {
        Set<Key> asked = requests.stream().map(RequestEntry::key).collect(Collectors.toSet());
        Set<Key> told = changes.replaceAll() ? asked : touched(asked, changes);
        List<ReportedEvent> events = changes.events().stream()
                .filter(event -> event.keys().stream().anyMatch(asked::contains))
                .toList();
        return each(requests, entry -> {
            RequestEntry seen = told.contains(entry.key())
                    ? RequestEvidence.byHolder(entry, keys.holder(entry.key()), true)
                    : entry;
            seen = changes.replaceAll() && areFinal ? RequestEvidence.bySnapshot(seen, keys.holder(entry.key())) : seen;
            for (ReportedEvent event : events) {
                seen = RequestEvidence.byEvent(seen, event, keys);
            }
            return seen;
        });
    }

    private static Set<Key> touched(Set<Key> asked, Changes changes) {
        Set<Key> told = new HashSet<>();
        changes.keys().forEach(state -> told.add(state.key()));
        told.addAll(changes.gone());
        told.retainAll(asked);
        return told;
    }

    /**
     * Applies the change to every entry. It returns the same list instance if nothing changed, so that views can detect
     * this cheaply.
     */
    private static List<RequestEntry> each(List<RequestEntry> requests, UnaryOperator<RequestEntry> change) {
        List<RequestEntry> next = requests.stream().map(change).toList();
        return next.equals(requests) ? requests : next;
    }
}
