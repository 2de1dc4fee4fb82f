package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.grouping.PatternDetector;
import io.ticketing.app.operations.analysis.ledger.Plausible;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.UsualEntry;
import io.ticketing.observer.proto.UsualGrouping;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The journal's usual values, by this reader's patterns. An account starts from them when it is opened, so a pattern that
 * runs once a week needs no account in between. Times are from the local monotonic clock. This class is not thread-safe.
 */
final class Memory {
    /** This is several times the number of accounts. The entries that were written last are taken. */
    private static final int MAX_PATTERNS = 2_000;

    private static final Comparator<JournalEntry> NARROWEST_FIRST = Comparator.<JournalEntry, Boolean>comparing(
                    entry -> entry.getUsual().getGrouping().getMerged())
            .thenComparingInt(entry -> -entry.getId().replace("*", "").length())
            .thenComparing(JournalEntry::getId);

    private final PatternDetector detector;

    /** Each grouping is taken once, so that it does not bring back a pattern that has been merged since. */
    private final Map<String, UsualGrouping> taken = new BoundedMap<>(2 * MAX_PATTERNS, true);

    private Map<String, JournalEntry> all = Map.of();
    private List<JournalEntry> valid = List.of();
    private Map<KeyPattern, List<UsualEntry>> byPattern = Map.of();
    private ClockMapping clock = Journal.NONE.clock();

    Memory(PatternDetector detector) {
        this.detector = detector;
    }

    /** Returns whether the journal has news. Then {@link #index} is due. */
    @SuppressWarnings("ReferenceEquality") // A journal keeps the map of a kind that has no news.
    boolean read(Journal journal) {
        if (!journal.hasClock()) {
            return false;
        }
        clock = journal.clock();
        Map<String, JournalEntry> next = journal.of(JournalEntry.KindCase.USUAL);
        if (next == all || (next.isEmpty() && all.isEmpty())) {
            return false;
        }
        all = next;
        valid = next.values().stream()
                .filter(Memory::isValid)
                .sorted(Comparator.comparingLong(JournalEntry::getWrittenMillis)
                        .reversed()
                        .thenComparing(JournalEntry::getId))
                .limit(MAX_PATTERNS)
                .toList();
        valid.stream()
                .filter(entry -> !entry.getUsual().getGrouping().equals(taken.get(entry.getId())))
                .sorted(NARROWEST_FIRST)
                .forEachOrdered(this::takeGrouping);
        return true;
    }

    private static boolean isValid(JournalEntry entry) {
        return Plausible.key(entry.getUsual().getExample())
                .filter(new KeyPattern(entry.getId())::matches)
                .isPresent();
    }

    private void takeGrouping(JournalEntry entry) {
        UsualEntry usual = entry.getUsual();
        noteGrouping(entry);
        detector.recall(
                new KeyPattern(entry.getId()), Plausible.key(usual.getExample()).orElseThrow(), usual.getGrouping());
    }

    /** Notes that the detector knows the grouping of this entry. */
    void noteGrouping(JournalEntry entry) {
        taken.put(entry.getId(), entry.getUsual().getGrouping());
    }

    /** Returns the prefixes by which the writer's table of names groups keys. */
    Stream<String> namedPrefixes() {
        return valid.stream()
                .map(entry -> entry.getUsual().getGrouping().getNamedPrefix())
                .filter(prefix -> Key.problemOf(prefix).isEmpty())
                .sorted();
    }

    /** Sorts the entries by the detector's present prefixes. A pattern's own entry includes those of its keys. */
    void index() {
        Map<KeyPattern, List<UsualEntry>> next = new LinkedHashMap<>();
        for (JournalEntry entry : valid) {
            next.computeIfAbsent(detector.named(new KeyPattern(entry.getId())), _ -> new ArrayList<>())
                    .add(entry.getUsual());
        }
        valid.forEach(entry -> next.replace(new KeyPattern(entry.getId()), List.of(entry.getUsual())));
        byPattern = next;
    }

    Recollection of(KeyPattern pattern, long observedSinceNanos, long nowNanos) {
        List<UsualEntry> entries = byPattern.get(pattern);
        return entries == null ? Recollection.NONE : Recollection.of(entries, clock, observedSinceNanos, nowNanos);
    }

    Set<KeyPattern> patterns() {
        return byPattern.keySet();
    }

    /** Returns the latest of an instant that the pattern's entries have, or {@link Long#MIN_VALUE}. */
    long latestNanos(KeyPattern pattern, ToLongFunction<UsualEntry> millis) {
        return byPattern.getOrDefault(pattern, List.of()).stream()
                .mapToLong(millis)
                .filter(each -> each > 0)
                .map(clock::nanosAt)
                .max()
                .orElse(Long.MIN_VALUE);
    }
}
