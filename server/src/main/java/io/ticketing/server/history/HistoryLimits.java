package io.ticketing.server.history;

import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.SettingValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * How much history a server keeps, and where.
 *
 * @param memoryBytes the memory for the recorded data, or 0 to keep no history; it is half of {@code --history-memory},
 *     and the other half is for a copy of the lock table (see {@link #maxKeys})
 * @param perSecond the maximum number of events, and also of changed keys, to keep per second
 * @param dataDirectory the directory of the server's log, if it has one, for which a nearly full disk may cost the whole history
 */
public record HistoryLimits(
        long memoryBytes,
        Optional<Path> directory,
        long diskBytes,
        Duration age,
        int perSecond,
        Optional<Path> dataDirectory) {
    private static final long MIB = 1024 * 1024;
    /** The heap that one key takes in the history's copy of the lock table and in its set of changed keys. */
    private static final int BYTES_PER_KEY = 300;

    /** Reads the limits from the server's settings. */
    public static HistoryLimits of(ServerConfig config) {
        SettingValues settings = config.settings();
        return new HistoryLimits(
                settings.get(ServerSettings.HISTORY_MEMORY) * MIB / 2,
                config.historyDirectory(),
                settings.get(ServerSettings.HISTORY_SIZE) * MIB,
                settings.get(ServerSettings.HISTORY_AGE),
                settings.get(ServerSettings.HISTORY_RATE),
                config.dataDirectory());
    }

    /** Returns the maximum number of keys in the copy of the lock table that the history keeps to detect changes. */
    public int maxKeys() {
        return Math.clamp(memoryBytes / BYTES_PER_KEY, 0, Integer.MAX_VALUE);
    }

    /**
     * Returns the target size of a history segment. It is a small fraction of the memory and disk limits, because
     * segments are deleted as a whole.
     */
    long segmentBytes() {
        return Math.min(2 * MIB, Math.min(memoryBytes, diskBytes) / 8);
    }

    long segmentNanos() {
        return Math.min(TimeUnit.MINUTES.toNanos(10), age.toNanos() / 8);
    }
}
