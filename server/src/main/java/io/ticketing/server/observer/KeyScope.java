package io.ticketing.server.observer;

import com.google.protobuf.ByteString;
import io.ticketing.protocol.Key;
import io.ticketing.server.lock.KeyView;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A filter for the keys that are copied from the lock table for observers, so that observing a few keys does not copy a
 * million. This record is immutable.
 *
 * @param prefixes a key is included if it begins with one of these prefixes
 * @param includesContended whether the keys with waiters are included too
 */
record KeyScope(Set<ByteString> prefixes, boolean includesContended) {
    static final KeyScope NONE = new KeyScope(Set.of(), false);
    static final KeyScope CONTENDED = new KeyScope(Set.of(), true);
    static final KeyScope ALL = beginningWith(ByteString.EMPTY);

    static KeyScope beginningWith(ByteString prefix) {
        return new KeyScope(Set.of(prefix), false);
    }

    boolean isAll() {
        return prefixes.contains(ByteString.EMPTY);
    }

    KeyScope with(KeyScope other) {
        if (isAll() || other.isAll()) {
            return ALL;
        }
        return new KeyScope(
                Stream.concat(prefixes.stream(), other.prefixes.stream()).collect(Collectors.toUnmodifiableSet()),
                includesContended || other.includesContended);
    }

    /** Returns whether merging the other key filter into this one would leave this filter unchanged. */
    boolean includes(KeyScope other) {
        return equals(with(other));
    }

    boolean has(KeyView view) {
        return (includesContended && view.waiters() > 0) || hasByPrefix(view.key());
    }

    boolean hasByPrefix(Key key) {
        for (ByteString prefix : prefixes) {
            if (startsWith(key, prefix)) {
                return true;
            }
        }
        return false;
    }

    static boolean startsWith(Key key, ByteString prefix) {
        if (key.length() < prefix.size()) {
            return false;
        }
        for (int i = 0; i < prefix.size(); i++) {
            if (key.byteAt(i) != prefix.byteAt(i)) {
                return false;
            }
        }
        return true;
    }
}
