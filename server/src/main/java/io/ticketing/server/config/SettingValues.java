package io.ticketing.server.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The values that flags, the environment and the configuration file give for each setting. Sources are never merged: a
 * setting comes entirely from the highest-precedence source that sets it. Immutable.
 */
public final class SettingValues {
    private final Map<Setting<?>, List<SourcedValue<String>>> texts = new HashMap<>();

    SettingValues(
            ServerFlags flags, Map<String, String> environment, Map<Setting<?>, List<SourcedValue<String>>> file) {
        for (Setting<?> setting : ServerSettings.all()) {
            List<SourcedValue<String>> all = new ArrayList<>();
            flags.of(setting)
                    .forEach(text -> all.add(new SourcedValue<>(text, setting.flag(), SourcedValue.Origin.FLAG)));
            String variable = setting.variable().isEmpty() ? "" : environment.getOrDefault(setting.variable(), "");
            if (!variable.isBlank()) {
                all.add(new SourcedValue<>(variable.trim(), setting.variable(), SourcedValue.Origin.ENVIRONMENT));
            }
            all.addAll(file.getOrDefault(setting, List.of()));
            texts.put(setting, List.copyOf(all));
        }
    }

    /** Returns the values from flags and the environment, without a configuration file. */
    public static SettingValues of(ServerFlags flags, Map<String, String> environment) {
        return new SettingValues(flags, environment, Map.of());
    }

    /** Returns the setting's value or else its default. The setting must have a default. */
    public <T> T get(Setting<T> setting) {
        return find(setting).orElseGet(setting::defaultValue);
    }

    /**
     * Returns the setting's value, or empty if it is not set or is invalid. {@link ServerConfigReader} reports invalid
     * values.
     */
    public <T> Optional<T> find(Setting<T> setting) {
        try {
            return texts(setting).stream().findFirst().map(SourcedValue::value).map(setting.type()::read);
        } catch (IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    /** Returns the setting's value as it was typed, or else its default. */
    public String text(Setting<?> setting) {
        return texts(setting).stream().findFirst().map(SourcedValue::value).orElse(setting.defaultText());
    }

    /** Returns the unparsed values from all sources, highest precedence first. */
    List<SourcedValue<String>> texts(Setting<?> setting) {
        return texts.getOrDefault(setting, List.of());
    }

    /** Returns the highest-precedence source that sets the setting. */
    SourcedValue.Origin origin(Setting<?> setting) {
        return texts(setting).stream().findFirst().map(SourcedValue::origin).orElse(SourcedValue.Origin.DEFAULT);
    }
}
