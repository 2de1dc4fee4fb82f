package io.ticketing.app.drills.faults.clients;

import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides how long one client stays stalled just after its release, and notes whether the next holder worked meanwhile.
 * The lock of {@link ClientTraffic} guards it.
 */
final class ReleaseStall {
    final Span.Holding hold;

    private final TrackedConnection releaser;
    private final List<Key> keys;
    private final Optional<Duration> work;
    private final Optional<Duration> duration;
    private final long startNanos;
    private boolean isPaused;
    private boolean isFreed;
    private boolean isKept;
    private OptionalLong replyNanos = OptionalLong.empty();
    private Optional<Span.Holding> rival = Optional.empty();

    /**
     * Starts a stall at the instant at which the hold's release was sent.
     *
     * @param keys the keys of the hold whose next holder it waits for
     * @param duration how long it lasts, whatever the next holder does
     */
    ReleaseStall(
            TrackedConnection releaser,
            Span.Holding hold,
            List<Key> keys,
            Optional<Duration> work,
            Optional<Duration> duration) {
        this.releaser = releaser;
        this.hold = hold;
        this.keys = keys;
        this.work = work;
        this.duration = duration;
        this.startNanos = hold.releasedNanos.orElseThrow();
    }

    void paused() {
        isPaused = true;
    }

    /** Returns how long to hold back the reply. If the process is not paused, nothing else stalls it. */
    Duration answered(boolean wasReleased, long nowNanos) {
        isFreed = wasReleased;
        Duration unpaused = duration.orElseGet(
                () -> Collections.min(List.of(FaultTiming.turn(work, hold.lease()), FaultTiming.CLIENT_GRACE)));
        Duration delay = isPaused ? Collections.min(List.of(unpaused, FaultTiming.SIGNAL)) : unpaused;
        replyNanos = OptionalLong.of(nowNanos + delay.toNanos());
        return delay;
    }

    void granted(Span.Holding next) {
        if (rival.isPresent() || Collections.disjoint(next.keys, keys)) {
            return;
        }
        if (next.connection.sharesProcessWith(releaser)) {
            isKept = true;
        } else {
            rival = Optional.of(next);
        }
    }

    boolean isOverAt(long nowNanos) {
        if (replyNanos.isPresent() && replyNanos.getAsLong() - nowNanos > 0) {
            return false;
        }
        if (replyNanos.isPresent() && !isPaused) {
            return true;
        }
        if (duration.isPresent()) {
            return nowNanos - startNanos >= duration.get().toNanos();
        }
        // If the key has stayed with the paused process, a longer pause would only use up its new lease.
        return isKept
                || rival.map(next -> hasWorked(next, FaultTiming.turn(work, next.lease()), nowNanos))
                        .orElse(nowNanos - startNanos >= FaultTiming.RIVAL_PATIENCE.toNanos());
    }

    /** Returns what the stall has tested if it ends now. */
    InjectedFault.AfterRelease outcomeAt(long nowNanos) {
        List<Key> passedOn = rival
                .filter(next -> isFreed && !next.lost)
                .filter(next -> hasWorked(next, FaultTiming.intoWork(1, work, next.lease()), nowNanos))
                .stream()
                .flatMap(next -> next.keys.stream().filter(hold.keys::contains))
                .toList();
        return new InjectedFault.AfterRelease(isPaused, passedOn);
    }

    private static boolean hasWorked(Span.Holding next, Duration enough, long nowNanos) {
        return next.releasedNanos.isPresent() || nowNanos - next.receivedNanos >= enough.toNanos();
    }
}
