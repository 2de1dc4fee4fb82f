package io.ticketing.history;

import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Splits operations into groups that share no keys. Keys that one request locks together belong to the same group. Each
 * group can be checked independently.
 */
final class KeyGroups {
    private final Map<Key, Key> parents = new HashMap<>();

    private KeyGroups() {}

    static Collection<List<Operation>> of(Collection<Operation> operations) {
        KeyGroups groups = new KeyGroups();
        operations.forEach(operation -> groups.join(operation.request().keys().keys()));
        Map<Key, List<Operation>> parts = new LinkedHashMap<>();
        for (Operation operation : operations) {
            Key root = groups.root(operation.request().keys().first());
            parts.computeIfAbsent(root, ignored -> new ArrayList<>()).add(operation);
        }
        return parts.values();
    }

    private void join(List<Key> keys) {
        Key root = root(keys.get(0));
        keys.forEach(key -> parents.put(root(key), root));
    }

    private Key root(Key key) {
        Key at = key;
        for (Key parent = parentOf(at); !parent.equals(at); parent = parentOf(at)) {
            parents.put(at, parentOf(parent));
            at = parent;
        }
        return at;
    }

    private Key parentOf(Key key) {
        return parents.getOrDefault(key, key);
    }
}
