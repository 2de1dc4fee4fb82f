package io.ticketing.server.lock;

import io.ticketing.protocol.Key;
import io.ticketing.server.lock.KeyView.WaiterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Who holds and who waits, to be read. By whom and on which thread, its owner tells. */
public interface LockState {
    /** How many keys are registered: held, expired or reserved. */
    int keyCount();

    /** How many keys have a holder, also one whose lease has ended. */
    int grantedKeyCount();

    /** How many of those wait for the sweep: their lease was found ended, and nobody waits. */
    int lapsedCount();

    /** How many grants are current, also those whose lease has ended; one of a set counts once. */
    int holderCount();

    /** How many requests wait; one for a set counts once. */
    int waiterCount();

    /** The token of the latest grant, unsigned; 0 while there was none. */
    long highestToken();

    /** The key as it stands, or empty when it is not registered. */
    Optional<KeyView> view(Key key);

    /**
     * The wait queue of a key in order, the head first; empty if the key is not registered.
     *
     * @param limit the most waiters to show, 0 or more
     */
    List<WaiterView> queue(Key key, int limit);

    /** The registered keys of one shard of a {@link KeyMap}, in no order; a copy. */
    List<Key> keys(int shard);

    /** All registered keys, in no order; a copy, which takes too long for the loop of a server. */
    default List<Key> keys() {
        List<Key> all = new ArrayList<>();
        for (int shard = 0; shard < KeyMap.SHARDS; shard++) {
            all.addAll(keys(shard));
        }
        return all;
    }

    /** The keys of one shard that somebody waits for, in no order; a copy. */
    List<Key> contendedKeys(int shard);

    /** Whether a current grant was made to this connection, open or closed. */
    boolean holdsAny(long connection);
}
