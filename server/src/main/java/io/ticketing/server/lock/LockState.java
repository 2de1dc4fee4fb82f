package io.ticketing.server.lock;

import io.ticketing.protocol.Key;
import io.ticketing.server.lock.KeyView.WaiterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Read-only access to the lock holders and waiters. The class that hands out an instance defines which thread may read
 * it.
 */
public interface LockState {
    /** Returns the number of keys in the lock table, whether they are held, expired, or kept free for a waiter. */
    int keyCount();

    /** Returns the number of keys that have a holder, including expired holders. */
    int grantedKeyCount();

    /** Returns the number of keys whose lease has expired without waiters, and that have not been deleted yet. */
    int lapsedCount();

    /** Returns the number of current grants, including expired ones. A grant of a key set counts once. */
    int holderCount();

    /** Returns the number of waiting requests. A request for a key set counts once. */
    int waiterCount();

    /** Returns the number of waiters of the key that has the most. */
    int longestQueue();

    /** Returns the unsigned token of the latest grant, or 0 if there has been none. */
    long highestToken();

    /** Returns the key's current state, or empty if the lock table has no entry for the key. */
    Optional<KeyView> view(Key key);

    /**
     * Returns the key's waiters in queue order, or an empty list if the lock table has no entry for the key.
     *
     * @param limit the maximum number of waiters to return, 0 or more
     */
    List<WaiterView> queue(Key key, int limit);

    /** Returns an unordered copy of the lock table's keys that fall into one shard of a {@link KeyMap}. */
    List<Key> keys(int shard);

    /**
     * Returns an unordered copy of all keys in the lock table. This is too slow to call on the thread that serves lock
     * requests.
     */
    default List<Key> keys() {
        List<Key> all = new ArrayList<>();
        for (int shard = 0; shard < KeyMap.SHARDS; shard++) {
            all.addAll(keys(shard));
        }
        return all;
    }

    /** Returns an unordered copy of the keys that have waiters and fall into one shard. */
    List<Key> contendedKeys(int shard);

    /** Returns whether the connection, which may be closed, has a current grant. */
    boolean holdsAny(long connection);
}
