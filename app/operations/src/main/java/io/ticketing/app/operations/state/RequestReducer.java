package io.ticketing.app.operations.state;

import io.ticketing.observer.ReportedEvent;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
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
            // The operator needs these entries to cancel a wait, to release a lock or to learn of its loss.
            boolean isNeeded = earlier.isWaiting() || earlier.isHeld() || earlier.hasUnreadLossAt(entry.startedNanos());
            if (isNeeded || (next.size() < MAX_ENTRIES && parts <= MAX_SINGLE_REQUESTS)) {
                next.add(earlier);
            }
        }
        return linked(List.copyOf(next));
    }

    private static List<RequestEntry> linked(List<RequestEntry> requests) {
        return each(requests, entry -> LockEvidence.byOwnReleases(entry, requests));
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

    /**
     * Ends the running requests when another server answers. Their clients are then closed, which takes them out of any
     * queue. An acquire that the chosen server has not reported may have been granted by the other one.
     */
    static List<RequestEntry> stopped(List<RequestEntry> requests, OtherServer other, long nowNanos) {
        Problem why = other.refusal();
        return linked(each(requests, entry -> {
            RequestEntry ended = entry.status() instanceof RequestStatus.Running
                    ? entry.ended(
                                    entry.attempts().isEmpty()
                                            ? new RequestStatus.Refused(why)
                                            : new RequestStatus.Unknown(why),
                                    nowNanos)
                            .withReceiptDecided(entry, nowNanos)
                    : entry;
            return mayHoldUnreported(ended) ? ended.withUnknownGrant(other.doubt()) : ended;
        }));
    }

    private static boolean mayHoldUnreported(RequestEntry entry) {
        return entry.isAcquire()
                && (entry.isHeld() || entry.status() instanceof RequestStatus.Unknown)
                && entry.observedToken() == 0
                && entry.lastAttempt().filter(last -> last.queued().isEmpty()).isPresent();
    }

    /**
     * Ends the locks that the old process has shown, after a server without a data directory has restarted. Any other lock
     * may be from the new process, whose client port can answer first, and is left to that process's keys.
     */
    static List<RequestEntry> serverRestarted(List<RequestEntry> requests, long nowNanos) {
        return each(requests, entry -> {
            if (entry.isAcquire() && entry.isRunning()) {
                return entry.withoutLock();
            }
            return entry.lock()
                            .filter(lock -> lock.isObserved() && lock.end().isEmpty())
                            .isPresent()
                    ? RequestEvidence.noLongerOurs(entry, entry.key(), entry.knownToken())
                            .withLock(lock -> lock.ended(LockEnd.of(LockEnd.Cause.RESTART, nowNanos)))
                    : entry;
        });
    }

    /** Shortens the leases that had begun when the machine woke up. */
    static List<RequestEntry> slept(List<RequestEntry> requests, long sleptNanos, long wokeNanos) {
        return each(
                requests,
                entry -> entry.isRunning() || entry.endedNanos() - wokeNanos <= 0
                        ? entry.withLock(lock -> lock.afterSleep(sleptNanos))
                        : entry);
    }

    /**
     * Ends a request. If a release shows that its token is gone, the entry of the acquire that got the token is updated
     * too.
     */
    static List<RequestEntry> ended(
            List<RequestEntry> requests, long id, RequestStatus end, long nowNanos, Witness witness) {
        List<RequestEntry> next = linked(change(requests, id, entry -> {
            RequestEntry asked = isGrantOfUnobservedProcess(entry, end, witness) ? entry.withoutLock() : entry;
            RequestEntry told = byHolder(asked.ended(end, nowNanos), requests, witness, nowNanos);
            return end instanceof RequestStatus.Granted ? told : told.withReceiptDecided(entry, nowNanos);
        }));
        return next.stream()
                .filter(entry -> entry.id() == id && !entry.isAcquire() && tokenIsGone(entry.status()))
                .findFirst()
                .map(release -> each(next, entry -> afterRelease(entry, release, nowNanos)))
                .orElse(next);
    }

    /** What was observed before the last attempt is about an earlier grant, even if a new process has used its token again. */
    private static boolean isGrantOfUnobservedProcess(RequestEntry entry, RequestStatus end, Witness witness) {
        return entry.isRunning()
                && end instanceof RequestStatus.Granted
                && entry.attempts().size() > 1
                && witness.isOlderThanLastAttempt(entry);
    }

    private static RequestEntry afterRelease(RequestEntry entry, RequestEntry release, long nowNanos) {
        if (!entry.key().equals(release.key()) || !entry.isGrantOf(release.fencingToken())) {
            return entry;
        }
        LockEnd.Cause cause =
                release.status() instanceof RequestStatus.Released ? LockEnd.Cause.RELEASED : LockEnd.Cause.UNSEEN;
        return RequestEvidence.noLongerOurs(entry, release.key(), release.fencingToken())
                .withLock(lock -> lock.ended(LockEnd.of(cause, nowNanos)));
    }

    private static RequestEntry byHolder(RequestEntry entry, List<RequestEntry> all, Witness witness, long nowNanos) {
        if (entry.isAcquire()) {
            return LockEvidence.byHolder(RequestEvidence.acquired(entry, witness), witness, nowNanos);
        }
        Optional<RequestEntry> lock = all.stream()
                .filter(other -> other.key().equals(entry.key()) && other.isGrantOf(entry.fencingToken()))
                .findFirst();
        return RequestEvidence.released(entry, lock, witness);
    }

    private static boolean tokenIsGone(RequestStatus status) {
        return status instanceof RequestStatus.Released
                || status instanceof RequestStatus.NotCurrent
                || status instanceof RequestStatus.NoLongerHeld;
    }

    /** Updates every request whose key is affected by these changes. */
    static List<RequestEntry> reconciled(List<RequestEntry> requests, Changes changes, Witness witness, long nowNanos) {
        KeyMirror keys = witness.keys();
        Nodes nodes = witness.nodes();
        // A node without a leader may yet commit a request that its keys do not show.
        boolean areFinal = !nodes.isLeaderless();
        Set<Key> asked = requests.stream().map(RequestEntry::key).collect(Collectors.toSet());
        Set<Key> told = changes.replaceAll() ? asked : touched(asked, changes);
        List<ReportedEvent> events = changes.events().stream()
                .filter(event -> event.keys().stream().anyMatch(asked::contains))
                .toList();
        List<RequestEntry> next = each(requests, entry -> {
            RequestEntry seen = entry;
            if (told.contains(entry.key())) {
                seen = AttemptEvidence.byQueue(
                                byHolder(seen, requests, witness, nowNanos),
                                keys.all().get(entry.key()),
                                nodes)
                        .withReceiptDecided(entry, nowNanos);
            }
            seen = changes.replaceAll() && areFinal ? RequestEvidence.bySnapshot(seen, keys.holder(entry.key())) : seen;
            for (ReportedEvent event : events) {
                if (event.keys().contains(entry.key())) {
                    seen = AttemptEvidence.byEvent(
                                    LockEvidence.byEvent(RequestEvidence.byEvent(seen, event, keys), event),
                                    event,
                                    nodes)
                            .withReceiptDecided(entry, nowNanos);
                }
            }
            return seen;
        });
        return next.equals(requests) ? requests : linked(next);
    }

    /** Notes which locks the live keys show, so that each knows when it has survived a failover or a restart. */
    static List<RequestEntry> confirmed(ConsoleState state, KeyMirror keys, long nowNanos) {
        return each(state.requests(), entry -> LockEvidence.confirmed(entry, state, keys, nowNanos));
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
