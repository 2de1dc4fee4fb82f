package io.ticketing.app.operations.state;

import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyHash;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A hash table that uses arrays instead of an object per entry. A console has several copies of the key table, and the
 * garbage collector would spend seconds on their millions of entry objects. The {@link Map} methods are read-only. This
 * class is not thread-safe.
 */
final class StatesByKey extends AbstractMap<Key, ReportedKey> {
    private static final int NONE = -1;
    private static final int MIN_BUCKETS = 16;

    private final List<ReportedKey> states;

    /** For each hash bucket, the index in {@code states} of its first entry. */
    private int[] first;

    /** For each index in {@code states}, the index of the next entry in the same hash bucket. */
    private int[] next;

    StatesByKey(int expected) {
        states = new ArrayList<>(expected);
        index(expected + expected / 4 + MIN_BUCKETS);
    }

    private void index(int buckets) {
        first = new int[buckets];
        next = new int[buckets];
        Arrays.fill(first, NONE);
        for (int place = 0; place < states.size(); place++) {
            link(place);
        }
    }

    /** Adds the state, or replaces the earlier state of the same key. */
    void set(ReportedKey state) {
        int place = indexOf(state.key());
        if (place != NONE) {
            states.set(place, state);
            return;
        }
        if (states.size() == next.length) {
            index(2 * next.length);
        }
        states.add(state);
        link(states.size() - 1);
    }

    /** Removes the key, and moves the last entry of {@code states} to the freed index. */
    void delete(Key key) {
        int place = indexOf(key);
        if (place == NONE) {
            return;
        }
        unlink(place);
        int last = states.size() - 1;
        if (place != last) {
            unlink(last);
            states.set(place, states.get(last));
            link(place);
        }
        states.removeLast();
    }

    private void link(int place) {
        int bucket = bucketOf(states.get(place).key());
        next[place] = first[bucket];
        first[bucket] = place;
    }

    private void unlink(int place) {
        int bucket = bucketOf(states.get(place).key());
        int before = first[bucket];
        if (before == place) {
            first[bucket] = next[place];
            return;
        }
        while (next[before] != place) {
            before = next[before];
        }
        next[before] = next[place];
    }

    private int indexOf(Key key) {
        int place = first[bucketOf(key)];
        while (place != NONE && !states.get(place).key().equals(key)) {
            place = next[place];
        }
        return place;
    }

    private int bucketOf(Key key) {
        return KeyHash.bucketOf(key, 0, first.length);
    }

    @Override
    public @Nullable ReportedKey get(Object wanted) {
        int place = wanted instanceof Key key ? indexOf(key) : NONE;
        return place == NONE ? null : states.get(place);
    }

    @Override
    public boolean containsKey(Object wanted) {
        return get(wanted) != null;
    }

    @Override
    public Collection<ReportedKey> values() {
        return Collections.unmodifiableList(states);
    }

    @Override
    public Set<Map.Entry<Key, ReportedKey>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<Key, ReportedKey>> iterator() {
                return states.stream()
                        .map(state -> Map.entry(state.key(), state))
                        .iterator();
            }

            @Override
            public int size() {
                return states.size();
            }
        };
    }
}
