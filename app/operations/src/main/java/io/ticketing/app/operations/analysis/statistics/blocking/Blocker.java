package io.ticketing.app.operations.analysis.statistics.blocking;

import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;

/**
 * A cause of waiting. It is either a client that other clients wait for, with all its keys, or a convoy: a key whose
 * holders take turns while its queue never empties. Times are from the local monotonic clock. Instances are immutable.
 *
 * @param client the blocking client; for a convoy, the current holder, with the key as its
 *     {@link ClientSnapshot#subject}
 * @param holder the client's grant of the first of {@code keys}, which shows whether its connection is still open
 * @param keys the client's keys that others wait for, worst first. They are the roots of the tree of blocked clients.
 *     There is at least one; if there are very many, only the worst are listed
 * @param direct the number of requests that wait for these keys
 * @param indirect the number of requests that wait for keys that the blocked clients hold or have reserved
 * @param causedNanos the total time that these requests have waited since {@code sinceNanos}, including waits that
 *     ended without success
 * @param sinceNanos since when clients have been waiting without a pause, or since when a slow client has been slow.
 *     It is never before the start of the chosen time window
 * @param isGrowing whether more requests wait now than at any time between 30 and 10 seconds ago
 * @param heldKeys the number of keys that the client holds, including those without waiters; 1 for a convoy
 * @param convoy present if the holders take turns, so that no single holder is to blame
 * @param conduct what is known to be normal about the holds
 */
public record Blocker(
        ClientSnapshot client,
        ObservedHolder holder,
        List<BlockedKey> keys,
        int direct,
        int indirect,
        long causedNanos,
        long sinceNanos,
        boolean isGrowing,
        int heldKeys,
        Optional<Convoy> convoy,
        Conduct conduct) {
    /** Tells a blocker that does what it is meant to do from one that may not. The most doubtful comes last. */
    public enum Conduct {
        /** The holder is a working leader, and its waiters are standbys. */
        LEADER,
        /** Nothing tells the hold from the first term of a leader. */
        PERHAPS_LEADER,
        /** The hold has not lasted longer than the holds of its key usually do. */
        USUAL,
        /** The hold is longer than usual, its holder is gone, or too little is known. */
        UNEXPLAINED
    }

    /**
     * The statistics of a lock convoy: a key whose holders take turns while its queue never empties.
     *
     * @param turns the number of holds that have ended since the convoy formed
     * @param meanTurnNanos the mean duration of those holds
     */
    public record Convoy(long turns, long meanTurnNanos) {}

    /** Returns how many requests wait because of this blocker, directly or indirectly. */
    public int waiting() {
        return direct + indirect;
    }

    /**
     * A key in the tree of blocked clients.
     *
     * @param waiting the number of requests for the key that are not already counted higher in the tree
     * @param causedNanos the total time that requests have waited for the key because of the blocker
     * @param victims the waiting clients in queue order; the number of them in one tree is limited
     */
    public record BlockedKey(
            ReportedKey state, int waiting, long causedNanos, long sinceNanos, List<BlockedClient> victims) {
        public Key key() {
            return state.key();
        }

        /**
         * Returns how many requests are missing from {@code victims} because their events were not seen or the tree is
         * full.
         */
        public int unlisted() {
            return waiting - victims.stream().mapToInt(BlockedClient::requests).sum();
        }
    }

    /**
     * A client that waits for a key.
     *
     * @param sinceNanos since when the client has waited because of the blocker
     * @param waitedNanos the total time that its requests have waited because of the blocker
     * @param keys the keys for which other clients in turn wait for this client
     */
    public record BlockedClient(
            ClientSnapshot client, int requests, long sinceNanos, long waitedNanos, List<BlockedKey> keys) {}
}
