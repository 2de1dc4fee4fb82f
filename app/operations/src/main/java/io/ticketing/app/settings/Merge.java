package io.ticketing.app.settings;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A three-way merge of settings, value by value: what we have changed counts, and everything else is theirs. It works on their
 * JSON, so that a new setting needs nothing here.
 */
final class Merge {
    private Merge() {}

    /** @param base what ours were made from */
    static <T extends Record> T of(T base, T ours, T theirs, Class<T> type) {
        return SettingsJson.value(
                merge(SettingsJson.tree(base), SettingsJson.tree(ours), SettingsJson.tree(theirs)), type);
    }

    private static JsonNode merge(JsonNode base, JsonNode ours, JsonNode theirs) {
        if (ours.equals(base)) {
            return theirs;
        }
        if (ours instanceof ObjectNode object && theirs.isObject()) {
            return object.objectNode().setAll(mergeParts(base, ours, theirs));
        }
        if (ours instanceof ArrayNode array && theirs.isArray()) {
            return array.arrayNode().addAll(mergeParts(base, ours, theirs).values());
        }
        // Where both have added the same server, a mark of either stays.
        return base.isMissingNode() && theirs.equals(BooleanNode.TRUE) ? theirs : ours;
    }

    private static Map<String, JsonNode> mergeParts(JsonNode base, JsonNode ours, JsonNode theirs) {
        Map<String, JsonNode> ofBase = parts(base);
        Map<String, JsonNode> ofTheirs = parts(theirs);
        Map<String, JsonNode> merged = parts(ours);
        JsonNode none = MissingNode.getInstance();
        ofTheirs.keySet().forEach(name -> merged.putIfAbsent(name, none));
        merged.replaceAll(
                (name, our) -> merge(ofBase.getOrDefault(name, none), our, ofTheirs.getOrDefault(name, none)));
        merged.values().removeIf(JsonNode::isMissingNode);
        return merged;
    }

    /** In a list, what belongs to a server is known by its client addresses, and anything else by its value. */
    private static Map<String, JsonNode> parts(JsonNode whole) {
        Map<String, JsonNode> parts = new LinkedHashMap<>();
        if (whole.isArray()) {
            whole.forEach(part -> parts.putIfAbsent(
                    Objects.requireNonNullElse(part.findValue("client"), part).toString(), part));
        } else {
            whole.forEachEntry(parts::put);
        }
        return parts;
    }
}
