package io.ticketing.protocol;

import io.ticketing.problem.InvalidValue;
import io.ticketing.problem.Problem;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * The keys that one grant covers: 1 to 16 distinct keys, sorted by their bytes. An ordinary lock is a set of one key,
 * and larger sets need wire protocol 0.4. This class is immutable. See {@code docs/wire.md}.
 *
 * @param keys the keys, sorted and without duplicates
 */
public record KeySet(List<Key> keys) {
    /** The maximum number of keys in a set. */
    public static final int MAX_KEYS = 16;

    /**
     * Validates the order and the number of the keys.
     *
     * @throws IllegalArgumentException unless there are 1 to 16 distinct keys in byte order
     */
    public KeySet {
        keys = List.copyOf(keys);
        if (keys.isEmpty() || keys.size() > MAX_KEYS) {
            throw new InvalidValue(Problem.of("keys.count", keys.size()));
        }
        for (int i = 1; i < keys.size(); i++) {
            if (keys.get(i - 1).compareTo(keys.get(i)) >= 0) {
                throw new InvalidValue(Problem.of("keys.order"));
            }
        }
    }

    /** Returns the set that contains only this key. */
    public static KeySet of(Key key) {
        return new KeySet(List.of(key));
    }

    /** Returns the set of these keys, which may be given in any order. */
    public static KeySet of(Key... keys) {
        return sorted(Arrays.asList(keys));
    }

    /** Returns the set of these keys, which may be given in any order. */
    public static KeySet sorted(Collection<Key> keys) {
        return new KeySet(keys.stream().sorted().toList());
    }

    /** Returns the first key, which is the only key of an ordinary lock. */
    public Key first() {
        return keys.get(0);
    }

    /** Returns the number of keys, from 1 to 16. */
    public int size() {
        return keys.size();
    }

    /** Returns whether the set has exactly one key. */
    public boolean isSingle() {
        return keys.size() == 1;
    }
}
