package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.analysis.HoldFacts;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import java.util.Optional;

/**
 * One lock of the force-release dialog, and what was last read about it. Its keys and its token never change.
 *
 * @param lock the lock, with the last known address of its holder
 * @param now the key's state, whoever holds it, or empty if the server has no such key
 * @param lastHolder the holder with the lock's token, which is kept when the lock ends
 * @param isOwn whether the lock was granted to this console, which stays true when the lock ends
 */
record ListedLock(
        SeenLock lock,
        Optional<ReportedKey> now,
        Optional<ObservedHolder> lastHolder,
        Optional<HoldFacts> facts,
        boolean isOwn) {
    static ListedLock unread(SeenLock lock) {
        return new ListedLock(lock, Optional.empty(), Optional.empty(), Optional.empty(), false);
    }

    ListedLock at(Optional<ReportedKey> state, Optional<HoldFacts> newFacts, boolean isKeyOurs) {
        Optional<ObservedHolder> holder = lock.holderIn(state);
        return new ListedLock(
                holder.map(ObservedHolder::address)
                        .filter(address -> !address.isEmpty())
                        .map(address -> new SeenLock(lock.key(), lock.keys(), lock.fencingToken(), address))
                        .orElse(lock),
                state,
                holder.or(() -> lastHolder),
                holder.flatMap(_ -> newFacts),
                isOwn || (isKeyOurs && holder.isPresent()));
    }

    /** Returns the holder, or empty if the key is not held with the lock's token. */
    Optional<ObservedHolder> holder() {
        return lock.holderIn(now);
    }

    /** Returns the key's state, or empty if the key is not held with the lock's token. */
    Optional<ReportedKey> held() {
        return holder().flatMap(_ -> now);
    }

    int waiters() {
        return held().map(ReportedKey::waiters).orElse(0);
    }
}
