package io.ticketing.server.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Provides parsed setting values and collects all problems, so that the user sees them together. A parser or validator
 * rejects a value by throwing an {@link IllegalArgumentException} with a message for the user.
 */
final class ConfigCheck {
    private final List<ConfigProblem> problems = new ArrayList<>();
    private final Map<String, String> environment;
    private final SettingValues values;

    ConfigCheck(Optional<Path> file, Map<String, String> environment, ServerFlags flags) {
        this.environment = environment;
        values = new SettingValues(
                flags,
                environment,
                file.map(path -> ConfigFile.read(path, problems)).orElse(Map.of()));
    }

    /**
     * Returns the environment variables, for values that are not settings: the secret access tokens and the user's
     * directories.
     */
    Map<String, String> environment() {
        return environment;
    }

    SettingValues values() {
        return values;
    }

    boolean isSet(Setting<?> setting) {
        return !values.texts(setting).isEmpty();
    }

    /**
     * Returns the setting's values from the highest-precedence source (flags, environment or file) that sets it.
     * Invalid values are reported and left out.
     */
    <T> List<SourcedValue<T>> all(Setting<T> setting) {
        return values.texts(setting).stream()
                .filter(text -> text.origin() == values.origin(setting))
                .flatMap(text -> convert(text, setting.type()::read).stream())
                .toList();
    }

    /** Returns the setting's value, or empty if it is not set or is invalid. */
    <T> Optional<T> find(Setting<T> setting) {
        return find(setting, value -> value);
    }

    /**
     * Returns the setting's value after {@code reader} has converted or validated it. If the reader rejects the value,
     * a problem is reported that names where the value was set, and the result is empty.
     */
    <T, U> Optional<U> find(Setting<T> setting, Function<T, U> reader) {
        return all(setting).stream()
                .findFirst()
                .flatMap(stated -> convert(stated, reader))
                .map(SourcedValue::value);
    }

    private <T, U> Optional<SourcedValue<U>> convert(SourcedValue<T> stated, Function<T, U> reader) {
        try {
            return Optional.of(stated.with(reader.apply(stated.value())));
        } catch (IllegalArgumentException unreadable) {
            report(stated, String.valueOf(unreadable.getMessage()));
            return Optional.empty();
        }
    }

    /**
     * Reports a problem that names where the setting was set or, if the setting is not set, names its flag or
     * environment variable.
     */
    void report(Setting<?> setting, String sentence) {
        String name = setting.flag().isEmpty() ? setting.variable() : setting.flag();
        problems.add(new ConfigProblem(
                isSet(setting) ? values.texts(setting).getFirst().source() : name, sentence));
    }

    void report(SourcedValue<?> stated, String sentence) {
        problems.add(new ConfigProblem(stated.source(), sentence));
    }

    /**
     * Returns the number of problems reported so far. A caller compares the number before and after a step to find out
     * whether that step failed.
     */
    int reports() {
        return problems.size();
    }

    /** Returns the problems without duplicates, which arise when a setting is read several times. */
    List<ConfigProblem> problems() {
        return problems.stream().distinct().toList();
    }
}
