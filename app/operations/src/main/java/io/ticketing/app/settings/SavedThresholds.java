package io.ticketing.app.settings;

import io.ticketing.app.state.Target;
import io.ticketing.app.threshold.Threshold;
import io.ticketing.app.threshold.ThresholdReader;
import io.ticketing.app.threshold.ThresholdReader.Reading;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the thresholds that the user's settings have for a server. Any thread. */
public final class SavedThresholds {
    private SavedThresholds() {}

    /** Returns those in the file, or the defaults if there is no file; empty if it cannot be read. Leaves a damaged file where it is. */
    public static Optional<List<Threshold>> of(Target target, SettingsFile file) {
        return Files.exists(file.path())
                ? file.look().map(settings -> of(target, settings.alarms()))
                : Optional.of(of(target, AlarmSettings.FIRST));
    }

    /** Returns the server's own thresholds if they are in use, or else those for every server. */
    public static List<Threshold> of(Target target, AlarmSettings alarms) {
        return read(alarms.of(target.clientText())
                .filter(AlarmSettings.Own::inUse)
                .map(AlarmSettings.Own::thresholds)
                .orElse(alarms.everywhere()));
    }

    /** Returns the thresholds that are written so. One that cannot be read is left out. */
    public static List<Threshold> read(List<String> written) {
        return written.stream()
                .flatMap(text -> ThresholdReader.read(text) instanceof Reading.Valid(Threshold threshold)
                        ? Stream.of(threshold)
                        : Stream.empty())
                .toList();
    }
}
