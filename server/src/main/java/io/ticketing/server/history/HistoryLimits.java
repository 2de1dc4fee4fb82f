package io.ticketing.server.history;

import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.SettingValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * How much history a server keeps, and where.
 *
 * @param memoryBytes 0 for no history at all
 * @param perSecond events that are kept, and as many changed keys
 */
public record HistoryLimits(long memoryBytes, Optional<Path> directory, long diskBytes, Duration age, int perSecond) {
    private static final long MIB = 1024 * 1024;

    /** As the server was told. */
    public static HistoryLimits of(SettingValues settings) {
        return new HistoryLimits(
                settings.get(ServerSettings.HISTORY_MEMORY) * MIB,
                settings.find(ServerSettings.HISTORY),
                settings.get(ServerSettings.HISTORY_SIZE) * MIB,
                settings.get(ServerSettings.HISTORY_AGE),
                settings.get(ServerSettings.HISTORY_RATE));
    }

    /** Segments are deleted whole, so each is a small part of every limit. */
    long segmentBytes() {
        return Math.min(2 * MIB, Math.min(memoryBytes, diskBytes) / 8);
    }

    long segmentNanos() {
        return Math.min(TimeUnit.MINUTES.toNanos(10), age.toNanos() / 8);
    }
}
