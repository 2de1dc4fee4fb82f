package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.analysis.alarms.ThresholdParser.Reading;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.AlarmSettings;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Looks up the alarm thresholds for a server in the user's settings. This class is thread-safe. */
public final class SavedThresholds {
    private SavedThresholds() {}

    /** Returns a server's thresholds from this user's settings, or else the defaults, with a warning if the file is unreadable. */
    public static List<Threshold> ofCurrentUser(Target target, Consumer<String> warn) {
        Optional<SettingsFile> file = SettingsFile.ofCurrentUser().filter(each -> Files.exists(each.path()));
        // A damaged file is left in place, not renamed.
        Optional<AlarmSettings> saved = file.flatMap(SettingsFile::tryRead).map(Settings::alarms);
        if (file.isPresent() && saved.isEmpty()) {
            warn.accept(file.get().path() + " cannot be read, so the default thresholds are used.");
        }
        return of(target, saved.orElse(AlarmSettings.DEFAULT));
    }

    /** Returns the server's own thresholds if they are in use, and otherwise the global ones. */
    public static List<Threshold> of(Target target, AlarmSettings alarms) {
        return read(alarms.of(target.id())
                .filter(AlarmSettings.ServerThresholds::inUse)
                .map(AlarmSettings.ServerThresholds::thresholds)
                .orElse(alarms.everywhere()));
    }

    /** Parses thresholds and skips those that are invalid. */
    public static List<Threshold> read(List<String> written) {
        return written.stream()
                .flatMap(text -> ThresholdParser.read(text) instanceof Reading.Valid(Threshold threshold)
                        ? Stream.of(threshold)
                        : Stream.empty())
                .toList();
    }
}
