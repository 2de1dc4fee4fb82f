package io.ticketing.app.ui.shell;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The views of release 0.1, whose names and digits go on leading to what they showed. */
final class FormerViews {
    /** Each with the view that has taken it in. */
    private static final Map<String, String> SUCCESSORS = new TreeMap<>(Map.of(
            "alarms",
            "overview",
            "contention",
            "blocking",
            "waitgraph",
            "blocking",
            "nodes",
            "cluster",
            "drill",
            "cluster",
            "requests",
            "actions",
            "audit",
            "actions",
            "rows",
            "learn"));

    /** Ctrl+1 to Ctrl+9 count through those of these that a window has. */
    static final List<String> BY_DIGIT = List.of(
            "keys", "contention", "waitgraph", "timeline", "events", "requests", "nodes", "alarms", "rows", "compare");

    private FormerViews() {}

    static List<String> ids() {
        return List.copyOf(SUCCESSORS.keySet());
    }

    static Optional<String> successorOf(String id) {
        return Optional.ofNullable(SUCCESSORS.get(id));
    }
}
