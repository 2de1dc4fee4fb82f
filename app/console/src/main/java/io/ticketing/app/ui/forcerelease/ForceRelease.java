package io.ticketing.app.ui.forcerelease;

import io.ticketing.app.release.SeenLock;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ObservedWaiter;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the dialog is about: the holder as the operator saw it when it opened, and how the key stands now. The request
 * always carries the token that was seen. Immutable.
 *
 * @param seen the holder when the dialog opened
 * @param now the key as it stands, or null when it is gone
 * @param isLive whether that is of now, rather than the last that was heard
 */
record ForceRelease(SeenLock lock, ObservedHolder seen, @Nullable ObservedKey now, boolean isLive) {
    /** Opens on a key as it stands now; empty when nobody holds it. */
    static Optional<ForceRelease> of(ObservedKey state) {
        return Optional.ofNullable(state.holder())
                .map(holder -> new ForceRelease(SeenLock.of(state).orElseThrow(), holder, state, true));
    }

    /** The same dialog with the key as it stands by now, or stood when the link fell silent. */
    ForceRelease with(@Nullable ObservedKey state, boolean isStateLive) {
        return new ForceRelease(lock, seen, state, isStateLive);
    }

    /** How the key stands against what was seen. */
    sealed interface Standing {
        /** As seen. */
        record Same() implements Standing {}

        /** As seen when the link fell silent; by now it may have changed. */
        record Unseen() implements Standing {}

        /** Somebody else holds it by now. */
        record HeldByOther(ObservedHolder holder) implements Standing {}

        /** Nobody holds it by now. */
        record Gone() implements Standing {}
    }

    /** How the key stands now. */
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

    /** Whether the button may be pressed. */
    boolean isAllowed() {
        return standing() instanceof Standing.Same;
    }

    /** Who would get the key, as far as the queue was shown. */
    Optional<ObservedWaiter> next() {
        List<ObservedWaiter> queue = now == null ? List.of() : now.queue();
        return queue.stream().findFirst();
    }

    /** How many wait. */
    int waiters() {
        return now == null ? 0 : now.waiters();
    }
}
