package io.ticketing.app.operations.settings;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Upgrades a settings file from an older version, one version at a time. Never change an existing step: it uses field
 * names that no longer exist anywhere else.
 */
final class Migrations {
    private static final String VERSION = "version";
    /** The migration steps in order. The first upgrades version 1 to version 2. */
    private static final List<Consumer<ObjectNode>> STEPS =
            List.of(Migrations::marks, Migrations::profiles, Migrations::tunnels, Migrations::layouts);

    /** The widths that files up to version 4 have for columns that the user never dragged. */
    private static final Map<String, List<Integer>> UNDRAGGED_WIDTHS = Map.ofEntries(
            Map.entry("KEY", List.of(190)),
            Map.entry("ADDRESS", List.of(136, 190)),
            Map.entry("TOKEN", List.of(76)),
            Map.entry("REMAINING", List.of(150, 144)),
            Map.entry("WAITERS", List.of(76, 72)),
            Map.entry("LONGEST_WAIT", List.of(104)),
            Map.entry("SINCE", List.of(80)),
            Map.entry("LEASE", List.of(60)),
            Map.entry("CHANGED", List.of(92)),
            Map.entry("OWNER", List.of(76)),
            Map.entry("CONNECTION", List.of(56)));

    /** Those widths have errors from scaling them to the text size and back. */
    private static final double ROUNDING_ERROR = 0.5;

    private static final Set<String> SELDOM_NEEDED = Set.of("OWNER", "CONNECTION", "LEASE", "CHANGED");

    private Migrations() {}

    /** Returns whether a newer release wrote the file. */
    static boolean isNewer(ObjectNode file) {
        return file.path(VERSION).asInt(0) > Settings.VERSION;
    }

    /** Upgrades the file in place. Returns false if its version is newer than this one or has never existed. */
    static boolean migrate(ObjectNode file) {
        JsonNode version = file.path(VERSION);
        int from = version.isMissingNode() ? versionByShape(file) : version.asInt(0);
        if (from < 1 || from > Settings.VERSION) {
            return false;
        }
        STEPS.subList(from - 1, STEPS.size()).forEach(step -> step.accept(file));
        file.put(VERSION, Settings.VERSION);
        return true;
    }

    /** Infers the version of a hand-written file that does not state one. */
    private static int versionByShape(ObjectNode file) {
        return file.has("layout") || file.findValue("access") != null ? 3 : 1;
    }

    /**
     * Upgrades to version 2, which added TLS and the production and read-only marks. A server without them uses plain
     * text and is not marked.
     */
    private static void marks(ObjectNode file) {
        // Nothing to convert: the missing fields already have that meaning.
    }

    /**
     * Upgrades to version 3, which stores servers as profiles in folders, and has a global layout and one for each
     * profile.
     */
    private static void profiles(ObjectNode file) {
        move(file, "servers", "profiles", file);
        if (file.get("profiles") instanceof ArrayNode profiles) {
            profiles.forEach(Migrations::profile);
        }
        moveInto("layout", file, "columns", "window");
    }

    /** Upgrades to version 4, which added tunnels and fingerprints. */
    private static void tunnels(ObjectNode file) {
        // Nothing to convert: a server without them is reached directly.
    }

    /**
     * Upgrades to version 5, which has no limits on kept events. Its layouts have only dividers among the dividers, and
     * 0 for an automatic width.
     */
    private static void layouts(ObjectNode file) {
        file.remove("history");
        layout(file.path("layout"));
        file.path("profiles").forEach(profile -> layout(profile.path("layout")));
    }

    private static void layout(JsonNode stored) {
        if (stored instanceof ObjectNode layout) {
            // All columns were saved as visible by themselves, so only the mark or a hidden one proves a choice.
            boolean areChosen = layout.path("splits").has("columnsChosen")
                    || !layout.path("columns")
                            .valueStream()
                            .allMatch(column -> column.path("visible").asBoolean(false));
            layout.path("columns").forEachEntry((id, column) -> column(id, column, areChosen));
            if (layout.get("splits") instanceof ObjectNode splits) {
                if (splits.path("eventsOpen").asDouble(0) > 0) {
                    layout.put("eventsOpen", true);
                }
                splits.remove(List.of("eventsOpen", "columnsChosen"));
            }
        }
    }

    private static void column(String id, JsonNode stored, boolean isChosen) {
        double width = stored.path("width").asDouble(0);
        boolean isUndragged = UNDRAGGED_WIDTHS.getOrDefault(id, List.of()).stream()
                .anyMatch(usual -> Math.abs(usual - width) < ROUNDING_ERROR);
        if (isUndragged && stored instanceof ObjectNode column) {
            column.put("width", 0.0);
            if (!isChosen && SELDOM_NEEDED.contains(id)) {
                column.put("visible", false);
            }
        }
    }

    private static void profile(JsonNode server) {
        if (server instanceof ObjectNode old) {
            moveInto("access", old, "client", "observer", "tls");
            moveInto("marks", old, "production", "readOnly");
        }
    }

    /** A hand-written file may mix the forms of two versions, so nothing that it has already is replaced. */
    private static void moveInto(String group, ObjectNode from, String... names) {
        if (!from.hasNonNull(group) || from.get(group).isObject()) {
            ObjectNode to = from.withObjectProperty(group);
            List.of(names).forEach(name -> move(from, name, name, to));
        }
    }

    private static void move(ObjectNode from, String name, String nextName, ObjectNode to) {
        if (from.has(name) && !to.has(nextName)) {
            to.set(nextName, from.remove(name));
        }
    }
}
