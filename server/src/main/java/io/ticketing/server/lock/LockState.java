package io.ticketing.server.lock;

import io.ticketing.protocol.Key;
import io.ticketing.server.lock.KeyView.WaiterView;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Who holds and who waits, to be read. By whom and on which thread, its owner tells. */
public interface LockState {
    /** How many keys are registered: held, expired or reserved. */
    int keyCount();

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

    /** All registered keys, in no order; a copy. */
    List<Key> keys();

    /** Calls back with the connection of each held key's holder, in no order and as often as it holds one. */
    void forEachHolderConnection(LongConsumer visitor);
}
