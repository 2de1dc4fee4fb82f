package io.ticketing.server.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * One check of a configuration: hands out the values that can be read, and collects what is wrong, so that all is told at once.
 * Whatever reads or checks a value refuses it by an {@link IllegalArgumentException} with a sentence for people.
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

    /** For what is no setting: tokens, and the user's folders. */
    Map<String, String> environment() {
        return environment;
    }

    SettingValues values() {
        return values;
    }

    boolean isNamed(Setting<?> setting) {
        return !values.texts(setting).isEmpty();
    }

    /** What the highest source says; what cannot be read is reported and left out. */
    <T> List<SourcedValue<T>> all(Setting<T> setting) {
        return values.texts(setting).stream()
                .filter(text -> text.origin() == values.origin(setting))
                .flatMap(text -> convert(text, setting.type()::read).stream())
                .toList();
    }

    /** Empty if it is not named, or is refused. */
    <T> Optional<T> find(Setting<T> setting) {
        return find(setting, value -> value);
    }

    /** The same, read further or checked against other settings; a refusal is reported where the setting is named. */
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

    /** At the place where it is named, or else at its flag or variable. */
    void report(Setting<?> setting, String sentence) {
        String name = setting.flag().isEmpty() ? setting.variable() : setting.flag();
        problems.add(new ConfigProblem(
                isNamed(setting) ? values.texts(setting).getFirst().source() : name, sentence));
    }

    void report(SourcedValue<?> stated, String sentence) {
        problems.add(new ConfigProblem(stated.source(), sentence));
    }

    /** Rises with each report, so that a step can tell whether it went well. */
    int reports() {
        return problems.size();
    }

    /** Each one once, however often its setting was read. */
    List<ConfigProblem> problems() {
        return problems.stream().distinct().toList();
    }
}
