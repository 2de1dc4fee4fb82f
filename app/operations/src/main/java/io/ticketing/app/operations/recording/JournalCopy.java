package io.ticketing.app.operations.recording;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.analysis.incidents.IncidentLister;
import io.ticketing.app.operations.analysis.incidents.IncidentNote;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.recording.proto.RecordedJournal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the entries of a server's journal that one file of a recording gets. This class is not thread-safe. */
final class JournalCopy {

    /** A replay learns what is usual from the events, and needs the journal's values only to start from. */
    private static final long USUAL_EVERY_MILLIS = TimeUnit.MINUTES.toMillis(10);

    private static final int MAX_KNOWN = 50_000;

    private final long beginNanos;
    private final Map<EntryKey, JournalEntry> copied = new BoundedMap<>(MAX_KNOWN, true);

    JournalCopy(long beginNanos) {
        this.beginNanos = beginNanos;
    }

    /** Returns what the file still lacks at this instant, if anything. */
    Optional<RecordedJournal> news(Journal journal, long atNanos) {
        long fromMillis = journal.clock().wallMillisAt(beginNanos - PastJournal.BEFORE_NANOS);
        Set<String> notes = notesOfIncidents(journal, fromMillis, atNanos);
        List<JournalEntry> news = Stream.of(JournalEntry.KindCase.values())
                .filter(JournalCopy::isWorthKeeping)
                .flatMap(kind -> journal.of(kind).values().stream())
                .filter(entry -> entry.hasNote()
                        ? notes.contains(entry.getId()) || entry.getNote().getLastMillis() >= fromMillis
                        : entry.hasUsual() || entry.hasNames() || entry.getWrittenMillis() >= fromMillis)
                .filter(this::isNews)
                .toList();
        return news.isEmpty() || !journal.hasClock()
                ? Optional.empty()
                : Optional.of(RecordedJournal.newBuilder()
                        .setServerWallMillis(journal.clock().wallMillisAt(atNanos))
                        .addAllEntries(news)
                        .build());
    }

    /** A note goes with its incident, however long before or after the file's time it was written. */
    private static Set<String> notesOfIncidents(Journal journal, long fromMillis, long atNanos) {
        Collection<JournalEntry> notes = journal.of(JournalEntry.KindCase.NOTE).values();
        if (notes.isEmpty()) {
            return Set.of();
        }
        Stream<JournalEntry> incidents = journal.of(JournalEntry.KindCase.INCIDENT).values().stream()
                .filter(entry -> entry.getWrittenMillis() >= fromMillis);
        Journal part = Journal.of(
                journal.clock(), Stream.concat(incidents, notes.stream()).toList());
        return IncidentLister.of(part, atNanos).incidents().stream()
                .flatMap(row -> row.notes().stream())
                .map(IncidentNote::id)
                .collect(Collectors.toSet());
    }

    /** A replay makes its own diagnosis and its own charts. */
    private static boolean isWorthKeeping(JournalEntry.KindCase kind) {
        return switch (kind) {
            case INCIDENT, WARNING, WATCH, USUAL, NAMES, RELEASE, NOTE, NODE -> true;
            case DIAGNOSIS, MINUTE, SUMS, KIND_NOT_SET -> false;
        };
    }

    private boolean isNews(JournalEntry entry) {
        JournalEntry known = copied.get(EntryKey.of(entry));
        if (entry.hasNames()) {
            // A replay uses the file's last table, which a monitor without one must not take away.
            ByteString table = entry.getNames().getYamlGzip();
            return !table.isEmpty()
                    && (known == null || !table.equals(known.getNames().getYamlGzip()));
        }
        return JournalRules.replaces(entry, known)
                && (known == null
                        || !entry.hasUsual()
                        || JournalRules.versionOf(entry) - JournalRules.versionOf(known) >= USUAL_EVERY_MILLIS);
    }

    void noteCopied(RecordedJournal part) {
        part.getEntriesList().forEach(entry -> copied.put(EntryKey.of(entry), entry));
    }
}
