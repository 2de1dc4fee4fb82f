package io.ticketing.app.settings;

import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Brings a file of an older version to what this one reads, one version at a time. A step is written once and never changed:
 * it knows names that stand nowhere else any more.
 */
final class Migrations {
    private static final String VERSION = "version";
    /** The first leads from version 1 to 2. */
    private static final List<Consumer<ObjectNode>> STEPS = List.of(Migrations::marks, Migrations::profiles);

    private Migrations() {}

    /** Whether a later release wrote it. */
    static boolean isNewer(ObjectNode file) {
        return file.path(VERSION).asInt(0) > Settings.VERSION;
    }

    /** Whether the file is now one of this version; otherwise it names a newer one, or none that ever was. */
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

    /** A file written by hand may name none. */
    private static int versionByShape(ObjectNode file) {
        return file.has("layout") || file.findValue("access") != null ? 3 : 1;
    }

    /** Version 2 has TLS and marks; a server without them is spoken to in plain text, and is not marked. */
    private static void marks(ObjectNode file) {
        // What is left out means just that.
    }

    /** Version 3 has servers as profiles in folders, and a layout, also for each profile. */
    private static void profiles(ObjectNode file) {
        move(file, "servers", "profiles", file);
        if (file.get("profiles") instanceof ArrayNode profiles) {
            profiles.forEach(Migrations::profile);
        }
        ObjectNode layout = file.putObject("layout");
        move(file, "columns", layout);
        move(file, "window", layout);
    }

    private static void profile(JsonNode server) {
        if (!(server instanceof ObjectNode old)) {
            return;
        }
        ObjectNode access = old.putObject("access");
        move(old, "client", access);
        move(old, "observer", access);
        move(old, "tls", access);
        ObjectNode marks = old.putObject("marks");
        move(old, "production", marks);
        move(old, "readOnly", marks);
    }

    private static void move(ObjectNode from, String name, ObjectNode to) {
        move(from, name, name, to);
    }

    private static void move(ObjectNode from, String name, String nextName, ObjectNode to) {
        if (from.has(name)) {
            to.set(nextName, from.remove(name));
        }
    }
}
