package io.ticketing.app.console.shell;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The former views, and the tabs that can be opened by name. Their ids and names open the view that has their content. */
final class LegacyViewIds {
    /** Maps each id to the view that it is a part of. */
    private static final Map<String, String> SUCCESSORS = new TreeMap<>(Map.ofEntries(
            Map.entry("alarms", "overview"),
            Map.entry("blockers", "contention"),
            Map.entry("blocking", "contention"),
            Map.entry("waitgraph", "contention"),
            Map.entry("patterns", "contention"),
            Map.entry("statistics", "contention"),
            Map.entry("clients", "contention"),
            Map.entry("nodes", "cluster"),
            Map.entry("drill", "cluster"),
            Map.entry("requests", "actions"),
            Map.entry("audit", "actions"),
            Map.entry("rows", "learn")));

    private LegacyViewIds() {}

    static List<String> ids() {
        return List.copyOf(SUCCESSORS.keySet());
    }

    static Optional<String> successorOf(String id) {
        return Optional.ofNullable(SUCCESSORS.get(id));
    }
}
