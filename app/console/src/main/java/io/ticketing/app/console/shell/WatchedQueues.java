package io.ticketing.app.console.shell;

import io.ticketing.app.operations.action.Intent;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Asks the server for the waiters of the keys that any view wants. Use it only on the JavaFX thread. */
final class WatchedQueues {
    private final Consumer<Intent> intents;
    private final List<Set<Key>> wanted = new ArrayList<>();

    WatchedQueues(Consumer<Intent> intents) {
        this.intents = intents;
    }

    /** Returns what takes the keys of one more view, each time that they change. */
    Consumer<Set<Key>> forView() {
        int place = wanted.size();
        wanted.add(Set.of());
        return keys -> {
            wanted.set(place, keys);
            intents.accept(
                    new Intent.WatchQueues(wanted.stream().flatMap(Set::stream).collect(Collectors.toSet())));
        };
    }
}
