package io.ticketing.app.ui.forcerelease;

import io.ticketing.app.release.SeenLock;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedKey;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The immutable model of the force-release dialog: the holder that the operator saw when the dialog opened, and the
 * key's current state. The release request always carries the token that the operator saw.
 *
 * @param seen the holder when the dialog opened
 * @param now the key's current state, or null if the key is gone
 * @param isLive whether {@code now} is up to date, and not just the last state received
 */
record ForceRelease(SeenLock lock, ObservedHolder seen, @Nullable ReportedKey now, boolean isLive) {
    /** Creates the model for a key's current state. Returns empty if the key has no holder. */
    static Optional<ForceRelease> of(ReportedKey state) {
        return Optional.ofNullable(state.holder())
                .map(holder -> new ForceRelease(SeenLock.of(state).orElseThrow(), holder, state, true));
    }

    /** Returns a copy with the key's current state, or its last known state if the link is not live. */
    ForceRelease with(@Nullable ReportedKey state, boolean isStateLive) {
        return new ForceRelease(lock, seen, state, isStateLive);
    }

    /** How the key's current holder compares with the one that the operator saw. */
    sealed interface Standing {
        /** The holder is unchanged. */
        record Same() implements Standing {}

        /** The link is not live, so the holder may have changed. */
        record Unseen() implements Standing {}

        /** Another holder has the key now. */
        record HeldByOther(ObservedHolder holder) implements Standing {}

        /** The key has no holder now. */
        record Gone() implements Standing {}
    }

    Standing standing() {
        if (!isLive) {
            return new Standing.Unseen();
        }
        ObservedHolder holder = now == null ? null : now.holder();
        if (holder == null) {
            return new Standing.Gone();
        }
        if (holder.fencingToken() != seen.fencingToken()) {
            return new Standing.HeldByOther(holder);
        }
        return new Standing.Same();
    }

    /** Returns whether the release button is enabled. */
    boolean isAllowed() {
        return standing() instanceof Standing.Same;
    }

    /** Returns the first waiter, if the queue is known. */
    Optional<ObservedWaiter> next() {
        List<ObservedWaiter> queue = now == null ? List.of() : now.queue();
        return queue.stream().findFirst();
    }

    int waiters() {
        return now == null ? 0 : now.waiters();
    }
}
