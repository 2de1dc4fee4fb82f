package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.ClientScope;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Books when each host has held keys of each pattern in the last hour. It keeps the {@value #MAX_ENTRIES} pairs that were
 * used last. Times are from the local monotonic clock. This class is not thread-safe.
 */
public final class Holdings implements LockListener {
    private static final int MAX_ENTRIES = 10_000;

    private final PatternAccounts patterns;
    private final Coverage coverage;
    private final SequencedMap<Pair, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    /** Up to this instant, holds may be missing because their entry was evicted. */
    private long forgottenNanos = Long.MIN_VALUE;

    private record Pair(String host, KeyPattern pattern) {}

    private static final class Entry {
        final Key example;
        final long firstNanos;
        final HeldMoments moments;
        long usedNanos;
        long heldNanos = Long.MIN_VALUE;
        long leaseNanos;
        long leaseSeenNanos;

        Entry(Key example, LockSpan first) {
            this.example = example;
            this.firstNanos = first.fromNanos();
            this.moments = new HeldMoments(first.toNanos());
            this.usedNanos = first.toNanos();
        }

        void add(EndedSpan hold) {
            long atNanos = hold.span().toNanos();
            moments.add(hold.span().fromNanos(), atNanos);
            heldNanos = Math.max(heldNanos, atNanos);
            if (hold.leaseNanos() >= leaseNanos || atNanos - leaseSeenNanos > TimeWindow.HOUR.nanos()) {
                leaseNanos = hold.leaseNanos();
                leaseSeenNanos = atNanos;
            }
        }
    }

    Holdings(PatternAccounts patterns, Coverage coverage) {
        this.patterns = patterns;
        this.coverage = coverage;
    }

    @Override
    public void holdEnded(EndedSpan hold) {
        for (Key key : hold.span().keys()) {
            entryOf(key, hold).add(hold);
        }
    }

    /** A pattern at which a client only ever waits belongs to its habits too. */
    @Override
    public void waitEnded(EndedSpan wait) {
        if (wait.span().outcome() != LockSpan.SpanOutcome.GRANTED) {
            wait.span().keys().forEach(key -> entryOf(key, wait));
        }
    }

    private Entry entryOf(Key key, EndedSpan ended) {
        Entry entry = entries.computeIfAbsent(
                new Pair(ended.client().host(), patterns.groupOf(key)), _ -> new Entry(key, ended.span()));
        entry.usedNanos = Math.max(entry.usedNanos, ended.span().toNanos());
        if (entries.size() > MAX_ENTRIES) {
            forgottenNanos = Math.max(forgottenNanos, entries.sequencedValues().removeFirst().usedNanos);
        }
        return entry;
    }

    /** Returns the habits of a client, as far as its ended holds and waits show them. */
    public Habits of(ClientScope client, long nowNanos) {
        long fromNanos =
                Math.max(nowNanos - TimeWindow.HOUR.nanos(), Math.max(coverage.fromNanos(nowNanos), forgottenNanos));
        Habits habits = new Habits(Math.min(fromNanos, nowNanos), nowNanos, coverage);
        entries.forEach((pair, entry) -> {
            if (entry.usedNanos >= fromNanos && client.includesHost(pair.host())) {
                // The keys may have been regrouped since the entry was opened.
                KeyPattern pattern = pair.pattern().equals(PatternAccounts.OTHERS)
                        ? pair.pattern()
                        : patterns.groupOf(entry.example);
                habits.use(pair.host(), pattern, entry.example, entry.firstNanos)
                        .add(entry.moments, entry.leaseNanos, entry.heldNanos);
            }
        });
        return habits;
    }
}
