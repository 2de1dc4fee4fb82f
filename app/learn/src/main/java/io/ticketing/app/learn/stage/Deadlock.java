package io.ticketing.app.learn.stage;

import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.learn.simulation.scene.SceneState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the clients that wait for each other in a circle. */
final class Deadlock {
    /** A client waits for a key that another client holds. */
    record Wait(String waiter, ScenarioKey key) {}

    private Deadlock() {}

    /** Returns the waits that are part of a circle. */
    static List<Wait> in(SceneState scene) {
        List<Wait> waits = scene.keys().stream()
                .filter(key -> key.hasHolder() && !key.expired())
                .flatMap(key -> key.waiters().stream().map(waiter -> new Wait(waiter, key)))
                .filter(wait -> !wait.waiter().equals(wait.key().holder()))
                .distinct()
                .toList();
        return waits.stream()
                .filter(wait -> leadsTo(wait.key().holder(), wait.waiter(), waits, new HashSet<>()))
                .toList();
    }

    private static boolean leadsTo(String from, String to, List<Wait> waits, Set<String> visited) {
        return from.equals(to)
                || (visited.add(from)
                        && waits.stream()
                                .anyMatch(wait -> wait.waiter().equals(from)
                                        && leadsTo(wait.key().holder(), to, waits, visited)));
    }
}
