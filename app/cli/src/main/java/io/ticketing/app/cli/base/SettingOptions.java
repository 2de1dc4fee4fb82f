package io.ticketing.app.cli.base;

import static io.ticketing.server.config.ServerSettings.LIMIT_OPTION;

import io.ticketing.file.NameSuggester;
import io.ticketing.server.config.ServerFlags;
import io.ticketing.server.config.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * A picocli model transformer that adds an option to a command for each of the given {@link ServerSettings}. The server
 * validates their values.
 */
public abstract class SettingOptions implements CommandLine.IModelTransformer {
    private final List<Setting<?>> settings = new ArrayList<>();
    private final Map<String, Setting<?>> limits = new LinkedHashMap<>();

    public SettingOptions(List<Setting<?>> rows) {
        for (Setting<?> row : rows) {
            if (row.flag().startsWith(LIMIT_OPTION + " ")) {
                limits.put(row.flag().substring(LIMIT_OPTION.length() + 1), row);
            } else if (!row.flag().isEmpty()) {
                settings.add(row);
            }
        }
    }

    @Override
    public final CommandSpec transform(CommandSpec command) {
        settings.forEach(setting -> command.addOption(option(setting).build()));
        if (!limits.isEmpty()) {
            command.addOption(OptionSpec.builder(LIMIT_OPTION)
                    .paramLabel("NAME=COUNT")
                    .type(Map.class)
                    .auxiliaryTypes(String.class, String.class)
                    .converters(this::limitName)
                    .completionCandidates(limits.keySet())
                    .description("Set a limit. Beyond it, an acquire is answered with busy (B) or a connection is"
                            + " closed. NAME is one of ${COMPLETION-CANDIDATES}.")
                    .build());
        }
        return command;
    }

    private static OptionSpec.Builder option(Setting<?> setting) {
        String defaults = Stream.of(setting.variable().isEmpty() ? "" : "$" + setting.variable(), setting.defaultText())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", or "));
        OptionSpec.Builder option = OptionSpec.builder(setting.flag())
                .paramLabel(setting.type().label())
                .scopeType(CommandLine.ScopeType.INHERIT)
                .description(setting.help() + (defaults.isEmpty() ? "." : " (default: " + defaults + ")."));
        return switch (setting.type().shape()) {
            case TEXT, FILE, DIRECTORY, DIRECTORY_OR_OFF, ADDRESSES -> option.type(String.class);
            case REPEATED, ADDRESSES_BY_WIRE -> option.type(String[].class);
            case SWITCH -> option.type(Boolean.class).converters(text -> read(setting, text));
        };
    }

    /** Parses a value at once, for an option that is needed while the command line is being parsed. */
    public static <T> T read(Setting<T> setting, String text) {
        try {
            return setting.type().read(text);
        } catch (IllegalArgumentException unreadable) {
            throw new CommandLine.TypeConversionException(unreadable.getMessage());
        }
    }

    private String limitName(String typed) {
        String name = typed.toLowerCase(Locale.ROOT).replace('_', '-');
        if (!limits.containsKey(name)) {
            throw new CommandLine.TypeConversionException(
                    "there is no limit \"" + typed + "\"; " + NameSuggester.hint(name, limits.keySet()));
        }
        return name;
    }

    /** Returns the values given for the setting options of this command and of its parent commands. */
    static ServerFlags given(CommandSpec command) {
        ServerFlags flags = command.parent() == null ? ServerFlags.NONE : given(command.parent());
        if (command.modelTransformer() instanceof SettingOptions options) {
            for (Setting<?> setting : options.settings) {
                Object value = command.findOption(setting.flag()).getValue();
                flags = value instanceof String[] many
                        ? flags.with(setting, List.of(many))
                        : flags.with(setting, Objects.toString(value, null));
            }
            for (var limit : options.limits.entrySet()) {
                Map<String, String> counts = command.findOption(LIMIT_OPTION).getValue();
                flags = flags.with(limit.getValue(), counts == null ? null : counts.get(limit.getKey()));
            }
        }
        return flags;
    }
}
