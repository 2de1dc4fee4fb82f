package io.ticketing.app.insight;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.List;

/**
 * A client that others wait for, whatever keys it holds. Instants are local monotonic. Immutable.
 *
 * @param holder its grant of the first of {@code keys}, which tells whether its connection lives
 * @param keys that it holds and others wait for, the worst first: the roots of the tree of its victims; at least one, and of very many the worst
 * @param direct requests that wait for its keys
 * @param indirect requests that wait behind those, for keys that its victims hold or have reserved
 * @param clients that all these requests are of; a request whose event was not seen counts as a client
 * @param causedNanos the sum of what they have waited because of its present grants, with the waits that were given up
 * @param sinceNanos since when somebody has waited for one of these grants
 * @param isGrowing whether clearly more wait than half a minute ago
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
        boolean isGrowing) {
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
