package io.ticketing.server.replica;

import io.ticketing.protocol.Key;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.lock.KeyMap;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The lock holders of the replicated state, stored both by key and in a list. The list exists for fast copies, because
 * no log entry can be applied during a copy. Copying a list of a million takes milliseconds, whereas iterating the map
 * takes tenths of a second. This class is not thread-safe.
 */
final class HolderIndex {
    private final KeyMap<Listed> byKey = new KeyMap<>();
    private final List<Listed> list = new ArrayList<>();

    private static final class Listed {
        private final InitialHolder held;
        private int index;

        Listed(InitialHolder held, int index) {
            this.held = held;
            this.index = index;
        }
    }

    @Nullable
    InitialHolder of(Key key) {
        Listed listed = byKey.get(key);
        return listed == null ? null : listed.held;
    }

    /**
     * Adds a holder.
     *
     * @throws IllegalStateException if one of its keys is already held
     */
    void add(InitialHolder held) {
        Listed listed = new Listed(held, list.size());
        list.add(listed);
        for (Key key : held.keys().keys()) {
            Listed before = byKey.put(key, listed);
            if (before != null) {
                throw new IllegalStateException("Token " + Long.toUnsignedString(held.fencingToken())
                        + " was granted over token " + Long.toUnsignedString(before.held.fencingToken()) + " on "
                        + key);
            }
        }
    }

    /** Removes the key's holder from all its keys if it has this token. Returns the removed holder, or null. */
    @Nullable
    InitialHolder remove(Key key, long fencingToken) {
        Listed listed = byKey.get(key);
        if (listed == null || listed.held.fencingToken() != fencingToken) {
            return null;
        }
        listed.held.keys().keys().forEach(byKey::remove);
        Listed last = list.getLast();
        last.index = listed.index;
        list.set(listed.index, last);
        list.removeLast();
        return listed.held;
    }

    /**
     * Returns an unordered, immutable copy of the holders. Each holder's grant time is adjusted by {@code times} when
     * it is read.
     */
    List<InitialHolder> copy(GrantTimes times) {
        List<Listed> copied = new ArrayList<>(list);
        return new AbstractList<>() {
            @Override
            public InitialHolder get(int index) {
                return times.dated(copied.get(index).held);
            }

            @Override
            public int size() {
                return copied.size();
            }
        };
    }

    int size() {
        return list.size();
    }

    int keyCount() {
        return byKey.size();
    }

    List<Key> keys(int shard) {
        return byKey.keys(shard);
    }
}
