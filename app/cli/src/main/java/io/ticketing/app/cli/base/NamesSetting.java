package io.ticketing.app.cli.base;

import io.ticketing.app.operations.settings.names.NamesFile;
import io.ticketing.problem.InvalidValue;
import io.ticketing.server.config.ConfigProblem;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.SettingValues;
import java.util.Optional;
import java.util.function.Consumer;

/** Checks the table of names of a built-in monitor, which the server's own module cannot read. */
public final class NamesSetting {
    private NamesSetting() {}

    /** Returns why the table cannot be used, and passes its lesser mistakes to {@code warn}. */
    public static Optional<ConfigProblem> check(SettingValues settings, Consumer<ConfigProblem> warn) {
        return settings.find(ServerSettings.NAMES).flatMap(file -> {
            String source = ServerSettings.NAMES.flag() + " " + file;
            try {
                new NamesFile(file)
                        .read()
                        .warnings()
                        .forEach(each -> warn.accept(new ConfigProblem(source, each.toString())));
                return Optional.empty();
            } catch (InvalidValue wrong) {
                return Optional.of(new ConfigProblem(source, String.valueOf(wrong.getMessage())));
            }
        });
    }
}
