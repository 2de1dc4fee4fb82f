package io.ticketing.server.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the command line says of each setting, unchecked. Immutable. */
public record ServerFlags(Map<Setting<?>, List<String>> texts) {
    /** Nothing was said. */
    public static final ServerFlags NONE = new ServerFlags(Map.of());

    /** The same with this flag once for each value. */
    public ServerFlags with(Setting<?> setting, List<String> values) {
        Map<Setting<?>, List<String>> more = new HashMap<>(texts);
        more.put(setting, List.copyOf(values));
        return new ServerFlags(Map.copyOf(more));
    }

    /** The same with this flag, or without it for null. */
    public ServerFlags with(Setting<?> setting, @Nullable String value) {
        return with(setting, value == null ? List.of() : List.of(value));
    }

    /** Empty if the flag was not given. */
    public List<String> of(Setting<?> setting) {
        return texts.getOrDefault(setting, List.of());
    }
}
