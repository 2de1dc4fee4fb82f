package io.ticketing.server.past;

import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.config.SettingValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * How much past a server keeps, and where.
 *
 * @param memoryBytes for segments: one half of {@code --history-memory}, whose other half is for {@link #mostKeys}; 0 for no past
 * @param perSecond events that are kept, and as many changed keys
 */
public record PastLimits(long memoryBytes, Optional<Path> directory, long diskBytes, Duration age, int perSecond) {
    private static final long MIB = 1024 * 1024;
    /** A row of the mirror, and the note that it has changed. */
    private static final int BYTES_FOR_A_KEY = 300;

    /** As the server was told. */
    public static PastLimits of(SettingValues settings) {
        return new PastLimits(
                settings.get(ServerSettings.HISTORY_MEMORY) * MIB / 2,
                settings.find(ServerSettings.HISTORY),
                settings.get(ServerSettings.HISTORY_SIZE) * MIB,
                settings.get(ServerSettings.HISTORY_AGE),
                settings.get(ServerSettings.HISTORY_RATE));
    }

    /** Of so many keys the past may keep a copy, from which it knows what has changed. */
    public int mostKeys() {
        return Math.clamp(memoryBytes / BYTES_FOR_A_KEY, 0, Integer.MAX_VALUE);
    }

    /** Segments are deleted whole, so each is a small part of every limit. */
    long segmentBytes() {
        return Math.min(2 * MIB, Math.min(memoryBytes, diskBytes) / 8);
    }

    long segmentNanos() {
        return Math.min(TimeUnit.MINUTES.toNanos(10), age.toNanos() / 8);
    }
}
