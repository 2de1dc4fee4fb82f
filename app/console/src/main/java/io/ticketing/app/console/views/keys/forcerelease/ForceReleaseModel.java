package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.operations.action.release.SeenLock;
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
record ForceReleaseModel(SeenLock lock, ObservedHolder seen, @Nullable ReportedKey now, boolean isLive) {
    /** Creates the model for a key's current state. Returns empty if the key has no holder. */
    static Optional<ForceReleaseModel> of(ReportedKey state) {
        return Optional.ofNullable(state.holder())
                .map(holder -> new ForceReleaseModel(SeenLock.of(state).orElseThrow(), holder, state, true));
    }

    /**
     * Returns a copy with the key's current state, or with its last known state if the console is not receiving current
     * data.
     */
    ForceReleaseModel with(@Nullable ReportedKey state, boolean isStateLive) {
        return new ForceReleaseModel(lock, seen, state, isStateLive);
    }

    /** How the key's current holder compares with the one that the operator saw. */
    sealed interface HolderComparison {
        /** The holder is unchanged. */
        record Same() implements HolderComparison {}

        /** The console is not receiving current data from the server, so the holder may have changed. */
        record Unseen() implements HolderComparison {}

        /** Another holder has the key now. */
        record HeldByOther(ObservedHolder holder) implements HolderComparison {}

        /** The key has no holder now. */
        record Gone() implements HolderComparison {}
    }

    HolderComparison compareHolder() {
        if (!isLive) {
            return new HolderComparison.Unseen();
        }
        ObservedHolder holder = now == null ? null : now.holder();
        if (holder == null) {
            return new HolderComparison.Gone();
        }
        if (holder.fencingToken() != seen.fencingToken()) {
            return new HolderComparison.HeldByOther(holder);
        }
        return new HolderComparison.Same();
    }

    /** Returns whether the release button is enabled. */
    boolean isAllowed() {
        return compareHolder() instanceof HolderComparison.Same;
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
