package io.ticketing.app.operations.analysis.periods;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.SumsEntry;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The sums of one minute, or of one step of a period. Times are milliseconds since 1970. This class is not thread-safe. */
final class Step {
    /** The journal has room for two periods of steps that have this and the merged patterns. */
    private static final int TABLES_BYTES = 56 * 1024;

    /** The hosts may take this much from the patterns. Each table may use what the other leaves. */
    private static final int HOSTS_BYTES = 18 * 1024;

    private static final int MERGED_BYTES = 3 * 1024;

    final Rows patterns;
    final Rows hosts;
    long observedNanos;
    long untilMillis;
    private final Map<String, String> merged = new LinkedHashMap<>();

    Step() {
        this(new Rows(), new Rows());
    }

    private Step(Rows patterns, Rows hosts) {
        this.patterns = patterns;
        this.hosts = hosts;
    }

    /** Returns the entries of the step that begins at an instant, the one that ends last at the end. */
    static List<JournalEntry> entriesOf(Journal journal, Period period, long startMillis) {
        return journal.of(JournalEntry.KindCase.SUMS).values().stream()
                .filter(entry -> entry.getSums().getPeriod() == period.stored()
                        && entry.getSums().getStartMillis() == startMillis)
                .sorted(Comparator.comparingLong(entry -> entry.getSums().getUntilMillis()))
                .toList();
    }

    /** Adds up the entries of the step that begins at an instant. */
    static Step read(Journal journal, Period period, long startMillis) {
        return entriesOf(journal, period, startMillis).stream()
                .map(entry -> decode(entry.getSums(), period))
                .reduce((sum, later) -> {
                    sum.add(later);
                    return sum;
                })
                .orElseGet(Step::new);
    }

    /** Returns the sums of an entry, which are empty if it cannot be read. */
    static Step decode(SumsEntry entry, Period period) {
        try {
            Step step = new Step(Rows.decode(entry.getPatterns()), Rows.decode(entry.getHosts()));
            step.observedNanos =
                    Math.clamp(entry.getObservedNanos(), 0, TimeUnit.MILLISECONDS.toNanos(period.stepMillis()));
            step.untilMillis = Math.clamp(
                    entry.getUntilMillis(), entry.getStartMillis(), entry.getStartMillis() + period.stepMillis());
            step.merged.putAll(entry.getMergedMap());
            return step;
        } catch (InvalidProtocolBufferException _) {
            return new Step();
        }
    }

    /** Notes that a pattern has become part of a wider one. */
    void merge(String narrow, String wide) {
        patterns.merge(narrow, wide);
        merged.put(narrow, wide);
    }

    /** Returns the patterns that have become part of others in this step, each with that one. */
    Map<String, String> merged() {
        return Collections.unmodifiableMap(merged);
    }

    void add(Step later) {
        patterns.add(later.patterns);
        hosts.add(later.hosts);
        later.merged.forEach(this::merge);
        observedNanos += later.observedNanos;
        untilMillis = Math.max(untilMillis, later.untilMillis);
        trimMerged();
    }

    /** A pattern that is forgotten here only keeps a row of its own for the earlier steps. */
    private void trimMerged() {
        int bytes = 0;
        for (Iterator<Map.Entry<String, String>> each = merged.entrySet().iterator(); each.hasNext(); ) {
            Map.Entry<String, String> pair = each.next();
            bytes += CodedOutputStream.computeStringSize(1, pair.getKey())
                    + 2 * CodedOutputStream.computeStringSize(1, pair.getValue());
            if (bytes > MERGED_BYTES) {
                each.remove();
            }
        }
    }

    /** Returns the entry of these sums, without a date. */
    JournalEntry toEntry(String id, Period period, long startMillis) {
        ByteString ofPatterns =
                patterns.encode(TABLES_BYTES - hosts.encode(HOSTS_BYTES).size());
        return JournalEntry.newBuilder()
                .setId(id)
                .setSums(SumsEntry.newBuilder()
                        .setPeriod(period.stored())
                        .setStartMillis(startMillis)
                        .setUntilMillis(untilMillis)
                        .setObservedNanos(observedNanos)
                        .setPatterns(ofPatterns)
                        .setHosts(hosts.encode(TABLES_BYTES - ofPatterns.size()))
                        .putAllMerged(merged))
                .build();
    }
}
