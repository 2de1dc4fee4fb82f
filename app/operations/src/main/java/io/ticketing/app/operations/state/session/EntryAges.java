package io.ticketing.app.operations.state.session;

import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalPart;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Counts on from the ages that nodes send with their entries. A copy takes its age along, so it expires with its original
 * whatever the clocks say. Times are from the local monotonic clock. This class is not thread-safe.
 */
final class EntryAges {
    private static final int MAX_KNOWN = 500_000;
    private static final long TIDY_NANOS = TimeUnit.HOURS.toNanos(1);

    private final Map<EntryKey, Kept> known = new BoundedMap<>(MAX_KNOWN, false);

    /** The instant of the last part. */
    private long nowNanos;

    private long tidiedNanos;

    /** A node reads its file within this time of its start. */
    private static final long START_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The age is exact if a node has run for all of it. */
    private record Kept(long version, long sinceNanos, boolean isExact, long keptNanos) {
        Kept or(Kept other) {
            if (version != other.version) {
                return version > other.version ? this : other;
            }
            return new Kept(version, Math.min(sinceNanos, other.sinceNanos), isExact || other.isExact, keptNanos);
        }
    }

    void read(JournalPart part, long asOfNanos) {
        nowNanos = asOfNanos;
        for (int index = 0; index < part.getEntriesCount(); index++) {
            JournalEntry entry = part.getEntries(index);
            long ageNanos = index < part.getAgeSecondsCount()
                    ? TimeUnit.SECONDS.toNanos(Integer.toUnsignedLong(part.getAgeSeconds(index)))
                    : TimeUnit.MILLISECONDS.toNanos(
                            JournalRules.ageMillisByDate(entry, part.getClock().getWallMillis()));
            boolean isExact = index < part.getAgeSecondsCount()
                    && ageNanos + START_NANOS < part.getClock().getMonotonicNanos();
            known.merge(
                    EntryKey.of(entry),
                    new Kept(
                            JournalRules.versionOf(entry),
                            asOfNanos - ageNanos,
                            isExact,
                            JournalRules.ageOf(entry).toNanos()),
                    Kept::or);
        }
    }

    /** Returns the age of this version, which is 0 if no node has sent it. */
    Duration of(JournalEntry entry) {
        Kept kept = known.get(EntryKey.of(entry));
        return kept == null || kept.version() < JournalRules.versionOf(entry)
                ? Duration.ZERO
                : Duration.ofNanos(Math.max(0, nowNanos - kept.sinceNanos()));
    }

    /** Returns when this version first reached a node, unless all nodes may have been down since. */
    OptionalLong arrivalOf(JournalEntry entry) {
        Kept kept = known.get(EntryKey.of(entry));
        return kept != null && kept.isExact() && kept.version() == JournalRules.versionOf(entry)
                ? OptionalLong.of(kept.sinceNanos())
                : OptionalLong.empty();
    }

    /** Forgets and returns the entries that the nodes have dropped for their age. It looks for them only now and then. */
    Set<EntryKey> takeExpired() {
        if (Math.abs(nowNanos - tidiedNanos) < TIDY_NANOS) {
            return Set.of();
        }
        tidiedNanos = nowNanos;
        Set<EntryKey> expired = known.entrySet().stream()
                .filter(each -> nowNanos - each.getValue().sinceNanos()
                        >= each.getValue().keptNanos())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        expired.forEach(known::remove);
        return expired;
    }
}
