package io.ticketing.app.console.views.keys.own;

import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One lock or wait of the operator. A lock shares its line with the wait that led to it, and with the requests that keep
 * or release it. This record is immutable.
 *
 * @param id stays the same for as long as the line exists
 * @param shown the acquire whose lock is held or lost, and otherwise the newest request
 * @param newest the line's newest request, which may be the shown one
 * @param rank orders lines of the same urgency: the latest loss and the first lease to end have the lowest
 */
record OwnLine(long id, RequestEntry shown, RequestEntry newest, State state, long rank) {
    /** An operator needs about this long to finish the work or to keep the key. */
    private static final long MAX_WARNING_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** The states, the most urgent first. */
    enum State {
        /** The lock is held, and is in the last third of its lease or the last five minutes. */
        ENDING,
        LOST,
        /** The outcome of an acquire is unknown, so the key may be held in the operator's name until that lease would end. */
        UNKNOWN,
        FAILED,
        HELD,
        RUNNING,
        DONE
    }

    /** Returns the lines of these requests, the one with the newest request first. The release of another lock has none. */
    static List<OwnLine> of(List<RequestEntry> newestFirst, long nowNanos) {
        Map<Long, List<RequestEntry>> byLock = newestFirst.stream()
                .filter(entry -> !entry.isForced() && !(entry.status() instanceof RequestStatus.Left))
                .filter(entry -> entry.isAcquire() || !entry.origin().isHandover())
                .filter(entry -> !entry.origin().isByActor())
                .collect(Collectors.groupingBy(
                        entry -> entry.origin().firstId(), LinkedHashMap::new, Collectors.toList()));
        return byLock.values().stream()
                .filter(entries -> entries.stream().anyMatch(RequestEntry::isAcquire))
                .flatMap(entries -> linesOf(entries, nowNanos))
                .toList();
    }

    /** A lock that ran out while it was being replaced gets a line of its own, so that it does not hide the new lock. */
    private static Stream<OwnLine> linesOf(List<RequestEntry> entries, long nowNanos) {
        RequestEntry newest = entries.getFirst();
        long id = newest.origin().firstId();
        List<RequestEntry> locks = entries.stream()
                .filter(entry -> entry.grantedLock().isPresent())
                .toList();
        OwnLine current = locks.stream()
                .findFirst()
                .flatMap(lock -> ofLock(id, lock, newest, nowNanos))
                .orElseGet(() -> new OwnLine(id, newest, newest, stateOf(newest, nowNanos), Long.MAX_VALUE));
        return Stream.concat(
                Stream.of(current),
                locks.stream()
                        .skip(1)
                        .filter(old -> old.hasUnreadLossAt(nowNanos))
                        .flatMap(old -> ofLock(-old.id(), old, old, nowNanos).stream()));
    }

    private static Optional<OwnLine> ofLock(long id, RequestEntry lock, RequestEntry newest, long nowNanos) {
        if (lock.isHeldAt(nowNanos)) {
            State state = isEnding(lock, nowNanos) ? State.ENDING : State.HELD;
            return Optional.of(new OwnLine(
                    id, lock, newest, state, lock.lock().orElseThrow().leaseEndNanos()));
        }
        return lock.lossAt(nowNanos)
                .filter(_ -> lock.hasUnreadLossAt(nowNanos))
                .map(loss -> new OwnLine(id, lock, newest, State.LOST, -loss.atNanos()));
    }

    private static State stateOf(RequestEntry entry, long nowNanos) {
        if (entry.isRunning()) {
            return State.RUNNING;
        }
        boolean mayHold = entry.isAcquire()
                && entry.status() instanceof RequestStatus.Unknown
                && nowNanos - entry.endedNanos() < TimeUnit.SECONDS.toNanos(entry.leaseSeconds());
        return mayHold ? State.UNKNOWN : entry.status().isFailure() ? State.FAILED : State.DONE;
    }

    private static boolean isEnding(RequestEntry lock, long nowNanos) {
        long warningNanos = Math.min(MAX_WARNING_NANOS, TimeUnit.SECONDS.toNanos(lock.leaseSeconds()) / 3);
        return lock.lock().orElseThrow().leaseEndNanos() - nowNanos <= warningNanos;
    }

    boolean isHeld() {
        return state == State.HELD || state == State.ENDING;
    }

    Optional<Long> typedOwner() {
        return Optional.of(shown).filter(entry -> entry.origin().isOwnerTyped()).map(RequestEntry::owner);
    }

    boolean isWaiting() {
        return state == State.RUNNING && shown.isWaiting();
    }

    boolean isDismissible() {
        return state == State.LOST || state == State.UNKNOWN;
    }

    /** Returns this line as one that needs the operator no more. */
    OwnLine finished() {
        return new OwnLine(id, shown, newest, State.FAILED, rank);
    }

    /** Returns whether the operator still has something to do about this line. */
    boolean isDue() {
        return state != State.FAILED && state != State.DONE;
    }

    /** Returns the later request that keeps or releases the shown lock, if there is one. */
    Optional<RequestEntry> followUp() {
        return Optional.of(newest).filter(entry -> entry.id() != shown.id());
    }

    boolean isFollowUpRunning() {
        return followUp().filter(RequestEntry::isRunning).isPresent();
    }
}
