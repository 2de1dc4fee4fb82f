package io.ticketing.app.operations.analysis.journal;

import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.JournalEntry;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One turn of a {@link JournalWriter}, which collects the entries. This class is not thread-safe. */
final class Round {
    /** What is open is written at least this often, so that readers see its figures, and that its monitor is alive. */
    static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** An open entry that nobody has renewed for this long tells of the past. */
    private static final long ABANDONED_MILLIS = TimeUnit.MINUTES.toMillis(2);

    final Journal journal;
    final ClockMapping clock;
    final long nowNanos;
    final long nowMillis;
    final boolean isObserving;

    private final boolean hasTakenOver;

    private final Map<EntryKey, JournalEntry> written = new LinkedHashMap<>();

    Round(Journal journal, ClockMapping clock, long nowNanos, boolean isObserving, boolean hasTakenOver) {
        this.journal = journal;
        this.clock = clock;
        this.nowNanos = nowNanos;
        this.nowMillis = clock.wallMillisAt(nowNanos);
        this.isObserving = isObserving;
        this.hasTakenOver = hasTakenOver;
    }

    /** Returns the journal's entries of one kind, with those of this turn missing. */
    Stream<JournalEntry> stored(JournalEntry.KindCase kind) {
        return journal.of(kind).values().stream();
    }

    /** Returns the newest version of an entry that this monitor has written or read. */
    JournalEntry newest(JournalEntry known) {
        return journal.find(EntryKey.of(known))
                .filter(stored -> JournalRules.replaces(stored, known))
                .orElse(known);
    }

    /** Returns whether an open entry that an earlier monitor has left, and this one has not gone on with, must be ended. */
    boolean isLeftOver(JournalEntry open) {
        return hasTakenOver || isAbandoned(open);
    }

    boolean isAbandoned(JournalEntry open) {
        ClockMapping dating = journal.hasClock() ? journal.clockOf(open) : clock;
        return dating.wallMillisAt(nowNanos) - open.getWrittenMillis() > ABANDONED_MILLIS;
    }

    /** Writes an entry, and returns it. It replaces the version from which it was built, and the journal's. */
    JournalEntry write(JournalEntry.Builder next) {
        JournalEntry entry = JournalRules.after(newest(next.build()), next.clearSender(), nowMillis);
        written.put(EntryKey.of(entry), entry);
        return entry;
    }

    boolean hasDiagnosis() {
        return written.values().stream().anyMatch(JournalEntry::hasDiagnosis);
    }

    List<JournalEntry> entries() {
        return List.copyOf(written.values());
    }

    /** Returns an id for what a monitor begins to write now. It has only digits, small letters and a hyphen. */
    String newId(String... identity) {
        UUID digest = UUID.nameUUIDFromBytes(String.join("\n", identity).getBytes(StandardCharsets.UTF_8));
        return Long.toString(nowMillis, Character.MAX_RADIX) + "-"
                + Long.toUnsignedString(digest.getLeastSignificantBits(), Character.MAX_RADIX);
    }
}
