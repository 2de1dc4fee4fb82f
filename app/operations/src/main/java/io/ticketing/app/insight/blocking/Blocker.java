package io.ticketing.app.insight.blocking;

import io.ticketing.app.insight.client.Party;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;

/**
 * An episode of waiting: a client that others wait for, whatever keys it holds, or a key whose holders take turns while its queue stays.
 * Instants are local monotonic. Immutable.
 *
 * @param party the client; in a convoy the holder of the moment, whose {@link Party#subject} is the key
 * @param holder its grant of the first of {@code keys}, which tells whether its connection lives
 * @param keys that it holds and others wait for, the worst first: the roots of the tree of its victims; at least one, and of very many the worst
 * @param direct requests that wait for its keys
 * @param indirect requests that wait behind those, for keys that its victims hold or have reserved
 * @param clients that all these requests are of; a request whose event was not seen counts as a client
 * @param causedNanos the sum of what they have waited in this episode, with the waits that were given up
 * @param sinceNanos when the episode began
 * @param isGrowing whether more wait now than at any time between 30 and 10 seconds ago
 * @param heldKeys how many keys the client holds, also those that nobody waits for; 1 in a convoy
 * @param convoy present if the holders take turns, so that none of them is to blame
 */
public record Blocker(
        Party party,
        ObservedHolder holder,
        List<BlockedKey> keys,
        int direct,
        int indirect,
        int clients,
        long causedNanos,
        long sinceNanos,
        boolean isGrowing,
        int heldKeys,
        Optional<Convoy> convoy) {
    /**
     * The turns that holders have taken in an episode.
     *
     * @param meanTurnNanos the mean length of a hold
     */
    public record Convoy(long turns, long meanTurnNanos) {}

    /** How many requests wait because of it. */
    public int waiting() {
        return direct + indirect;
    }

    /**
     * A key in the tree.
     *
     * @param waiting requests for it that stand nowhere higher in the tree
     * @param causedNanos what was waited for this key because of the blocker
     * @param victims in the order of the queue; a tree has a bounded number
     */
    public record BlockedKey(ObservedKey state, int waiting, long causedNanos, long sinceNanos, List<Victim> victims) {
        /** Which it is. */
        public Key key() {
            return state.key();
        }

        /** Requests that {@code victims} leaves out: their events were not seen, or the tree is full. */
        public int unlisted() {
            return waiting - victims.stream().mapToInt(Victim::requests).sum();
        }
    }

    /**
     * A client that waits for a key.
     *
     * @param sinceNanos since when it has waited because of the blocker
     * @param waitedNanos what they have waited because of the blocker
     * @param keys through which others wait for this client in turn
     */
    public record Victim(Party party, int requests, long sinceNanos, long waitedNanos, List<BlockedKey> keys) {}
}
