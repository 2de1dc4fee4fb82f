package io.ticketing.app.replay;

import io.ticketing.app.state.Changes;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.Store;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.LinkedHashMap;
import java.util.Map;

/** The keys that a store shows. */
final class ShownKeys implements Store.Listener {
    private final Map<Key, ObservedKey> keys = new LinkedHashMap<>();

    @Override
    public void onStep(ConsoleState state, Changes changes) {
        if (changes.replaceAll()) {
            keys.clear();
        }
        changes.keys().forEach(key -> keys.put(key.key(), key));
        changes.gone().forEach(keys::remove);
    }

    Map<Key, ObservedKey> all() {
        return keys;
    }
}
