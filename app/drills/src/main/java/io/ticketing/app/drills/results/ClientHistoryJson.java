package io.ticketing.app.drills.results;

import io.ticketing.history.Operation;
import io.ticketing.history.Outcome;
import io.ticketing.history.Request;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Converts an operation to and from a line of JSON. The format is described in {@code docs/drill-reference.md}. */
public final class ClientHistoryJson {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private ClientHistoryJson() {}

    static String line(Operation operation) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", operation.id());
        fields.put("client", operation.client());
        put(operation.request(), fields);
        fields.put("callNanos", operation.callNanos());
        if (operation.returnNanos() != Operation.OPEN) {
            fields.put("returnNanos", operation.returnNanos());
        }
        put(operation.outcome(), fields);
        return JSON.writeValueAsString(fields);
    }

    private static void put(Request request, Map<String, Object> fields) {
        List<String> keys = request.keys().keys().stream().map(Key::text).toList();
        switch (request) {
            case Request.Acquire acquire -> {
                fields.put("request", "acquire");
                fields.put("keys", keys);
                fields.put("owner", Long.toUnsignedString(acquire.owner()));
                fields.put("waitNanos", acquire.waitNanos());
                fields.put("leaseNanos", acquire.leaseNanos());
            }
            case Request.Release release -> {
                fields.put("request", "release");
                fields.put("keys", keys);
                fields.put("fencingToken", Long.toUnsignedString(release.fencingToken()));
            }
        }
    }

    private static void put(Outcome outcome, Map<String, Object> fields) {
        fields.put("outcome", name(outcome));
        if (outcome instanceof Outcome.Granted granted) {
            fields.put("fencingToken", Long.toUnsignedString(granted.fencingToken()));
        }
    }

    public static String name(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Granted _ -> "granted";
            case Outcome.TimedOut _ -> "timed out";
            case Outcome.Busy _ -> "busy";
            case Outcome.Released _ -> "released";
            case Outcome.NotCurrent _ -> "not current";
            case Outcome.NothingDone _ -> "nothing done";
            case Outcome.Unknown _ -> "unknown";
        };
    }

    /**
     * Parses a line.
     *
     * @throws IllegalArgumentException with the reason, if the line is not a valid operation
     */
    static Operation operation(String line) {
        JsonNode node = parsed(line);
        return new Operation(
                number(node, "id"),
                text(node, "client"),
                request(node),
                number(node, "callNanos"),
                node.hasNonNull("returnNanos") ? number(node, "returnNanos") : Operation.OPEN,
                outcome(node));
    }

    /** Returns whether the line starts like a JSON object but does not parse. */
    static boolean isUnfinished(String line) {
        try {
            var _ = JSON.readTree(line);
            return false;
        } catch (JacksonException _) {
            return line.stripLeading().startsWith("{");
        }
    }

    private static JsonNode parsed(String line) {
        try {
            return JSON.readTree(line);
        } catch (JacksonException problem) {
            throw new IllegalArgumentException(
                    "it is not valid JSON; each line must contain one complete object", problem);
        }
    }

    private static Request request(JsonNode node) {
        String request = text(node, "request");
        return switch (request) {
            case "acquire" ->
                new Request.Acquire(
                        keys(node), unsigned(node, "owner"), number(node, "waitNanos"), number(node, "leaseNanos"));
            case "release" -> new Request.Release(keys(node), unsigned(node, "fencingToken"));
            default -> throw new IllegalArgumentException("there is no request \"" + request + "\"");
        };
    }

    private static Outcome outcome(JsonNode node) {
        String outcome = text(node, "outcome");
        return switch (outcome) {
            case "granted" -> new Outcome.Granted(unsigned(node, "fencingToken"));
            case "timed out" -> new Outcome.TimedOut();
            case "busy" -> new Outcome.Busy();
            case "released" -> new Outcome.Released();
            case "not current" -> new Outcome.NotCurrent();
            case "nothing done" -> new Outcome.NothingDone();
            case "unknown" -> new Outcome.Unknown();
            default -> throw new IllegalArgumentException("there is no outcome \"" + outcome + "\"");
        };
    }

    private static KeySet keys(JsonNode node) {
        List<Key> keys = new ArrayList<>();
        JsonNode listed = field(node, "keys");
        if (!listed.isArray() || !listed.valueStream().allMatch(key -> key.isString() || key.isIntegralNumber())) {
            throw new IllegalArgumentException("its \"keys\" is not a list of strings");
        }
        listed.forEach(key -> keys.add(Key.of(key.asString())));
        return KeySet.sorted(keys);
    }

    private static long unsigned(JsonNode node, String name) {
        JsonNode field = field(node, name);
        try {
            return Long.parseUnsignedLong(field.isIntegralNumber() ? field.asString() : text(node, name));
        } catch (NumberFormatException none) {
            throw new IllegalArgumentException("its \"" + name + "\" is not an unsigned 64-bit number", none);
        }
    }

    private static long number(JsonNode node, String name) {
        JsonNode field = field(node, name);
        if (!field.isIntegralNumber() || !field.canConvertToLong()) {
            throw new IllegalArgumentException("its \"" + name + "\" is not a 64-bit integer");
        }
        return field.longValue();
    }

    private static String text(JsonNode node, String name) {
        JsonNode field = field(node, name);
        if (!field.isString()) {
            throw new IllegalArgumentException("its \"" + name + "\" is not a string");
        }
        return field.stringValue();
    }

    private static JsonNode field(JsonNode node, String name) {
        JsonNode field = node.get(name);
        if (field == null) {
            throw new IllegalArgumentException("it has no \"" + name + "\"");
        }
        return field;
    }
}
