package io.ticketing.server.lock;

import io.ticketing.protocol.Key;
import io.ticketing.server.lock.KeyView.WaiterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Read-only access to the holders and waiters. The provider of the state defines which thread may read it. */
public interface LockState {
    /** Returns the number of registered keys, whether held, expired or reserved. */
    int keyCount();

    /** Returns the number of keys that have a holder, including expired holders. */
    int grantedKeyCount();

    /** Returns the number of keys that were found expired without waiters and now await the sweep. */
    int lapsedCount();

    /** Returns the number of current grants, including expired ones. A grant of a key set counts once. */
    int holderCount();

    /** Returns the number of waiting requests. A request for a key set counts once. */
    int waiterCount();

    /** Returns the unsigned token of the latest grant, or 0 if there has been none. */
    long highestToken();

    /** Returns the key's current state, or empty if it is not registered. */
    Optional<KeyView> view(Key key);

    /**
     * Returns the key's waiters in queue order, or an empty list if the key is not registered.
     *
     * @param limit the maximum number of waiters to return, 0 or more
     */
    List<WaiterView> queue(Key key, int limit);

    /** Returns an unordered copy of the registered keys in one shard of a {@link KeyMap}. */
    List<Key> keys(int shard);

    /** Returns an unordered copy of all registered keys. This is too slow to call on a server's loop. */
    default List<Key> keys() {
        List<Key> all = new ArrayList<>();
        for (int shard = 0; shard < KeyMap.SHARDS; shard++) {
            all.addAll(keys(shard));
        }
        return all;
    }

    /** Returns an unordered copy of the keys in one shard that have waiters. */
    List<Key> contendedKeys(int shard);

    /** Returns whether the connection, which may be closed, has a current grant. */
    boolean holdsAny(long connection);
}
