package io.ticketing.app.console.shell;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The tabs and panes that links and the palette can open by an id of their own. */
final class ViewParts {
    private static final Map<String, String> VIEWS = new TreeMap<>(Map.of(
            "alarms", "overview",
            "blockers", "contention",
            "patterns", "contention",
            "clients", "contention",
            "nodes", "cluster",
            "drill", "cluster",
            "rows", "learn"));

    private ViewParts() {}

    static List<String> ids() {
        return List.copyOf(VIEWS.keySet());
    }

    /** Returns the id of the view that has this part. */
    static Optional<String> viewOf(String id) {
        return Optional.ofNullable(VIEWS.get(id));
    }
}
