package io.ticketing.server.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What flags, environment and file say of each setting. A setting is taken whole from the highest source that names it. Immutable. */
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

    /** Without a file. */
    public static SettingValues of(ServerFlags flags, Map<String, String> environment) {
        return new SettingValues(flags, environment, Map.of());
    }

    /** Of a setting that has a default. */
    public <T> T get(Setting<T> setting) {
        return find(setting).orElseGet(setting::defaultValue);
    }

    /** Empty if nobody names it, or if it cannot be read, which {@link ServerConfigReader} reports. */
    public <T> Optional<T> find(Setting<T> setting) {
        try {
            return texts(setting).stream().findFirst().map(SourcedValue::value).map(setting.type()::read);
        } catch (IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    /** Of all sources, the highest first. */
    List<SourcedValue<String>> texts(Setting<?> setting) {
        return texts.getOrDefault(setting, List.of());
    }

    /** The source that counts. */
    SourcedValue.Origin origin(Setting<?> setting) {
        return texts(setting).stream().findFirst().map(SourcedValue::origin).orElse(SourcedValue.Origin.DEFAULT);
    }
}
