package io.ticketing.app.insight.pattern;

import io.ticketing.app.insight.client.Client;
import io.ticketing.app.insight.locks.Bar;
import io.ticketing.app.insight.locks.Ended;
import io.ticketing.app.insight.locks.Hold;
import io.ticketing.app.insight.locks.LateRelease;
import io.ticketing.app.insight.locks.LockListener;
import io.ticketing.app.insight.locks.LockTracker;
import io.ticketing.app.insight.series.TimeWindow;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps a {@link PatternHistory} for each pattern, regardless of the number of keys. Beyond {@value #MAX_PATTERNS}
 * patterns, new patterns are counted together as {@link #OTHERS} until idle patterns have been evicted. This class is
 * not thread-safe.
 */
public final class PatternStatistics implements LockListener {
    /** The overflow pattern, which collects the keys of all patterns beyond the limit. */
    public static final KeyPattern OTHERS = new KeyPattern("*…");

    private static final int MAX_PATTERNS = 500;
    private static final long SECOND = 1_000_000_000L;
    private static final long QUIET_NANOS = TimeWindow.FIVE_MINUTES.nanos();

    private final LockTracker tracker;
    private final KeyPatterns patterns = new KeyPatterns();
    private Map<KeyPattern, PatternHistory> histories = new HashMap<>();
    private int groupedVersion;
    private long groupedNanos = Long.MIN_VALUE;

    public PatternStatistics(LockTracker tracker) {
        this.tracker = tracker;
    }

    /** Sets the key prefixes from the name table. */
    public void usePrefixes(List<String> prefixes) {
        patterns.usePrefixes(prefixes);
    }

    public KeyPattern patternOf(Key key) {
        return patterns.of(key);
    }

    /** Returns the counters of a key's pattern, and creates them if necessary. */
    public PatternHistory of(Key key) {
        KeyPattern pattern = patterns.of(key);
        PatternHistory known = histories.get(pattern);
        return known != null
                ? known
                : histories.computeIfAbsent(
                        histories.size() < MAX_PATTERNS ? pattern : OTHERS,
                        own -> new PatternHistory(own, key, tracker.coverage()));
    }

    /** Returns a view of the counters of all patterns, in no particular order. */
    public Collection<PatternHistory> all() {
        return Collections.unmodifiableCollection(histories.values());
    }

    @Override
    public void queued(ReportedEvent event, Client client) {
        event.keys().forEach(key -> of(key).used(key, client, 0, event.atNanos()));
    }

    @Override
    public void refused(ReportedEvent event, Client client) {
        queued(event, client);
    }

    @Override
    public void granted(Hold hold) {
        ReportedEvent grant = hold.grant();
        for (Key key : grant.keys()) {
            PatternHistory history = of(key);
            history.used(key, hold.client(), 1, grant.atNanos());
            history.count(grant.atNanos(), counts -> {
                counts.granted(grant.leaseSeconds() * SECOND);
                if (grant.row() != MatrixRow.A4) {
                    counts.waited(0);
                }
            });
        }
    }

    @Override
    public void waitEnded(Ended wait) {
        if (wait.end() != null) {
            wait.bar().keys().forEach(key -> of(key).count(
                            wait.bar().toNanos(), counts -> counts.waited(wait.lastedNanos())));
        }
    }

    /**
     * Counts an ended hold. Its duration is sampled only if the holder itself released, because only that shows how
     * long the work took.
     */
    @Override
    public void holdEnded(Ended hold) {
        long atNanos = hold.bar().toNanos();
        for (Key key : hold.bar().keys()) {
            PatternHistory history = of(key);
            history.used(key, hold.client(), -1, atNanos);
            if (hold.bar().outcome() == Bar.Ending.EXPIRED) {
                history.count(atNanos, counts -> counts.expired(hold.leaseNanos()));
            } else if (hold.bar().outcome() == Bar.Ending.RELEASED
                    && !tracker.coverage().hasOutage(hold.bar().fromNanos(), atNanos)) {
                history.count(atNanos, counts -> counts.released(hold.lastedNanos(), hold.leaseNanos()));
                history.worked(hold.lastedNanos(), hold.leaseNanos(), atNanos);
            }
        }
    }

    @Override
    public void releasedLate(LateRelease release) {
        PatternHistory history = of(release.key());
        history.count(release.releasedNanos(), counts -> counts.releasedLate(release));
        history.worked(release.workedNanos(), release.leaseNanos(), release.releasedNanos());
    }

    @Override
    public void heldChanged(Key key, int change) {
        of(key).changeHeld(change);
    }

    @Override
    public void keysReplaced() {
        histories.values().forEach(history -> history.changeHeld(-history.held()));
        for (ReportedKey state : tracker.keys().all().values()) {
            if (state.holder() != null) {
                heldChanged(state.key(), 1);
            }
        }
    }

    /**
     * Merges patterns that have turned out to be the same, and samples the number of held keys. This method is called
     * about once a second.
     */
    public void update(long nowNanos) {
        boolean isFull = histories.size() >= MAX_PATTERNS && nowNanos > groupedNanos + QUIET_NANOS;
        if (patterns.version() != groupedVersion || isFull) {
            regroup(nowNanos);
        }
        if (tracker.keys().isRead() && tracker.keysLeftOut() == 0) {
            histories.values().forEach(history -> history.sampleHeld(nowNanos));
        }
    }

    private void regroup(long nowNanos) {
        groupedVersion = patterns.version();
        groupedNanos = nowNanos;
        Map<KeyPattern, PatternHistory> before = histories;
        histories = new HashMap<>();
        if (before.size() >= MAX_PATTERNS) {
            before.values()
                    .removeIf(history -> history.held() == 0 && history.lastUsedNanos() < nowNanos - QUIET_NANOS);
        }
        List<PatternHistory> merged = new ArrayList<>();
        before.forEach((pattern, history) -> {
            if (pattern.equals(OTHERS) || patterns.of(history.example()).equals(pattern)) {
                histories.put(pattern, history);
            } else {
                merged.add(history);
            }
        });
        merged.forEach(history -> of(history.example()).absorb(history, nowNanos));
        keysReplaced();
    }

    /**
     * Returns the statistics of the patterns that have held keys or were used within this window, in no particular
     * order.
     */
    public List<PatternFigures> figures(TimeWindow window, long nowNanos) {
        return histories.values().stream()
                .filter(history -> history.held() > 0 || history.lastUsedNanos() >= nowNanos - window.nanos())
                .map(history -> history.figures(window, nowNanos))
                .toList();
    }
}
