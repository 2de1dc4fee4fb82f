package io.ticketing.app.console.shell;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The views of release 0.1. Their ids and names still open the same content. */
final class LegacyViewIds {
    /** Maps each former view to the view that it was merged into. */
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

    private LegacyViewIds() {}

    static List<String> ids() {
        return List.copyOf(SUCCESSORS.keySet());
    }

    static Optional<String> successorOf(String id) {
        return Optional.ofNullable(SUCCESSORS.get(id));
    }
}
