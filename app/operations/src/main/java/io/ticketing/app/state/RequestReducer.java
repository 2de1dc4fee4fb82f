package io.ticketing.app.state;

import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What becomes of the operator's requests. An outcome comes from the reply; what it led to comes from what the server
 * shows, and until that has told, it is "not yet known".
 */
final class RequestReducer {
    private static final int KEPT = 200;

    /** Batches are large, so the list also ends where its entries stand for this many requests. */
    private static final int KEPT_PARTS = 100_000;

    private RequestReducer() {}

    static List<RequestEntry> started(List<RequestEntry> requests, RequestEntry entry) {
        List<RequestEntry> next = new ArrayList<>(requests.size() + 1);
        next.add(entry);
        int parts = 0;
        for (RequestEntry earlier : requests) {
            parts += earlier.parts().size();
            if (next.size() < KEPT && parts <= KEPT_PARTS) {
                next.add(earlier);
            }
        }
        return List.copyOf(next);
    }

    static List<RequestEntry> cleared(List<RequestEntry> requests) {
        return requests.stream().filter(RequestEntry::isRunning).toList();
    }

    static List<RequestEntry> change(List<RequestEntry> requests, long id, UnaryOperator<RequestEntry> change) {
        return each(requests, entry -> entry.id() == id ? change.apply(entry) : entry);
    }

    /** The connection was given up: no reply will come, and what another server shows says nothing about these. A batch keeps
     * the outcomes that it has, and gets the rest when its closed client fails them.
     */
    static List<RequestEntry> left(List<RequestEntry> requests) {
        return each(
                requests,
                entry -> entry.status() instanceof RequestStatus.Running
                        ? entry.withStatus(new RequestStatus.Left())
                        : entry);
    }

    /** A server without a data directory was started anew, and has forgotten every lock. */
    static List<RequestEntry> serverRestarted(List<RequestEntry> requests) {
        return each(requests, entry -> entry.withStatus(entry.status().afterRestart(entry.isAcquire())));
    }

    /** Ends a request. What its reply says of a lock goes for the entry of the acquire that had got it, too. */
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

    /** Looks again at every request that a step may have told something about. */
    static List<RequestEntry> reconciled(List<RequestEntry> requests, Changes changes, KeyMirror keys) {
        Set<Key> asked = requests.stream().map(RequestEntry::key).collect(Collectors.toSet());
        Set<Key> told = changes.replaceAll() ? asked : touched(asked, changes);
        List<ReportedEvent> events = changes.events().stream()
                .filter(event -> event.keys().stream().anyMatch(asked::contains))
                .toList();
        return each(requests, entry -> {
            RequestEntry seen = told.contains(entry.key())
                    ? RequestEvidence.byHolder(entry, keys.holder(entry.key()), true)
                    : entry;
            seen = changes.replaceAll() ? RequestEvidence.byReading(seen, keys.holder(entry.key())) : seen;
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

    /** The same list when nothing changed, so that views can tell at a glance. */
    private static List<RequestEntry> each(List<RequestEntry> requests, UnaryOperator<RequestEntry> change) {
        List<RequestEntry> next = requests.stream().map(change).toList();
        return next.equals(requests) ? requests : next;
    }
}
