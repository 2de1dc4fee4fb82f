package io.ticketing.app.operations.state;

import io.ticketing.app.operations.state.RequestStatus.NextHolder;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import java.util.Optional;

/**
 * Learns from the observed keys and events how long the console's locks last and how they end. {@link RequestEvidence}
 * has decided before whether each is held.
 */
final class LockEvidence {
    private LockEvidence() {}

    /** Updates the lock from the holder of its key. */
    static RequestEntry byHolder(RequestEntry entry, Witness witness, long nowNanos) {
        if (!(entry.observedStatus() instanceof RequestStatus.Granted shown)) {
            return entry;
        }
        ObservedHolder holder = witness.holderFor(entry);
        boolean isShown = holder != null && holder.fencingToken() == shown.fencingToken();
        if (shown.held()) {
            // An earlier report of the lease may be from before a sleep.
            boolean isFresh = witness.report() != Witness.Report.NONE;
            return holder != null && isShown
                    ? entry.withLock(lock -> isFresh || !lock.isObserved() ? lock.heldAs(holder, nowNanos) : lock)
                    : entry;
        }
        NextHolder next = holder == null || isShown ? new NextHolder.NotYetKnown() : RequestEvidence.heldBy(holder);
        return entry.withLock(lock -> lock.end().isPresent()
                ? lock
                : lock.ended(LockEnd.of(witness.causeOfAbsence(entry), nowNanos).withNext(next)));
    }

    /** Updates the lock from an event of its key. */
    static RequestEntry byEvent(RequestEntry entry, ReportedEvent event) {
        if (event.kind() == ObservedEvent.Kind.GRANTED && entry.isGrantOf(event.previousToken())) {
            return entry.withLock(
                    lock -> lock.withNext(new NextHolder.HeldBy(event.owner(), event.fencingToken(), event.address())));
        }
        return entry.isGrantOf(event.fencingToken())
                ? entry.withLock(lock -> endIn(event).map(lock::ended).orElse(lock))
                : entry;
    }

    private static Optional<LockEnd> endIn(ReportedEvent event) {
        return switch (event.kind()) {
            case EXPIRED -> Optional.of(LockEnd.of(LockEnd.Cause.EXPIRED, event.atNanos()));
            case RELEASED ->
                Optional.of(new LockEnd(
                        LockEnd.Cause.RELEASED,
                        event.atNanos(),
                        event.address(),
                        event.row() == MatrixRow.R2 ? new NextHolder.Nobody() : new NextHolder.NotYetKnown()));
            case GRANT_RETURNED -> Optional.of(LockEnd.of(LockEnd.Cause.UNDELIVERED, event.atNanos()));
            case ACQUIRE_REQUESTED, RELEASE_REQUESTED, QUEUED, GRANTED, TIMED_OUT, BUSY, NOT_CURRENT, WAITER_DROPPED ->
                Optional.empty();
        };
    }

    /** Notes that the live keys of the present leader or server process show the lock. */
    static RequestEntry confirmed(RequestEntry entry, ConsoleState state, KeyMirror keys, long nowNanos) {
        if (!entry.isHeldAt(nowNanos)
                || keys.token(entry.key()) != entry.fencingToken()
                || state.tenure().isEmpty()) {
            return entry;
        }
        Tenure tenure = state.tenure().get();
        return entry.withLock(lock -> lock.confirmedIn(tenure, state.nodes().sourceName(), nowNanos));
    }

    /** Tells a lock whether the operator has tried to release it. Its end may be observed before the release's reply. */
    static RequestEntry byOwnReleases(RequestEntry entry, List<RequestEntry> all) {
        if (entry.grantedLock().isEmpty()) {
            return entry;
        }
        List<RequestEntry> later =
                all.stream().filter(other -> other.id() > entry.id()).toList();
        List<RequestEntry> releases = later.stream()
                .flatMap(other -> other.releaseOf(entry.fencingToken()).stream())
                .filter(release -> release.key().equals(entry.key()))
                .toList();
        boolean isReplaced = later.stream()
                .anyMatch(other -> other.isAcquire()
                        && other.origin().replacedToken() == entry.fencingToken()
                        && (other.isRunning() || other.grantedLock().isPresent()));
        return releases.isEmpty()
                ? entry
                : entry.withLock(lock -> lock.withParting(partingOf(lock, releases, isReplaced)));
    }

    private static OwnLock.Parting partingOf(OwnLock lock, List<RequestEntry> newestFirst, boolean isReplaced) {
        return newestFirst.stream()
                .filter(release -> mayHaveEnded(lock, release.status()))
                .findFirst()
                .map(release -> release.origin().isHandover() && !isReplaced
                        ? OwnLock.Parting.FAILED_HANDOVER
                        : OwnLock.Parting.RELEASE)
                .orElse(OwnLock.Parting.NONE);
    }

    /** A release that is sent after the loss cannot be its cause. */
    private static boolean mayHaveEnded(OwnLock lock, RequestStatus release) {
        boolean hasFailed = release instanceof RequestStatus.NotCurrent
                || release instanceof RequestStatus.Refused
                || release instanceof RequestStatus.StillHeld;
        return !hasFailed
                && (lock.parting() != OwnLock.Parting.NONE
                        || lock.end().isEmpty()
                        || release instanceof RequestStatus.Released);
    }
}
