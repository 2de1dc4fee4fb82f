package io.ticketing.server.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The unvalidated command-line values of each setting. Immutable. */
public record ServerFlags(Map<Setting<?>, List<String>> texts) {
    public static final ServerFlags NONE = new ServerFlags(Map.of());

    /** Returns a copy in which the setting's flag is given once for each value. */
    public ServerFlags with(Setting<?> setting, List<String> values) {
        Map<Setting<?>, List<String>> more = new HashMap<>(texts);
        more.put(setting, List.copyOf(values));
        return new ServerFlags(Map.copyOf(more));
    }

    /** Returns a copy in which the setting's flag has this value, or is absent if the value is null. */
    public ServerFlags with(Setting<?> setting, @Nullable String value) {
        return with(setting, value == null ? List.of() : List.of(value));
    }

    /** Returns the flag's values, or an empty list if the flag was not given. */
    public List<String> of(Setting<?> setting) {
        return texts.getOrDefault(setting, List.of());
    }
}
