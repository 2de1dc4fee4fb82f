package io.ticketing.app.operations.analysis.statistics.pattern;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.Hold;
import io.ticketing.app.operations.analysis.locks.LateRelease;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.analysis.usage.PatternUsage;
import io.ticketing.app.operations.analysis.usage.Usage;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ObservedHolder;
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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Keeps statistics for each key pattern, such as {@code user:*}, regardless of the number of keys. Beyond
 * {@value #MAX_PATTERNS} patterns, new patterns are counted together as {@link #OTHERS} until idle patterns have been
 * evicted. This class is not thread-safe.
 */
public final class PatternTracker implements LockListener {
    /** The overflow pattern, which collects the keys of all patterns beyond the limit. */
    public static final KeyPattern OTHERS = new KeyPattern("*…");

    private static final int MAX_PATTERNS = 500;
    private static final long SECOND = 1_000_000_000L;
    private static final long QUIET_NANOS = TimeWindow.FIVE_MINUTES.nanos();

    private final LockTracker tracker;
    private final PatternDetector detector = new PatternDetector();
    private Map<KeyPattern, PatternActivity> activities = new HashMap<>();
    private int groupedVersion;
    private int regroupings;
    private DeclaredKeys declared = DeclaredKeys.NONE;
    private Set<Long> ownTokens = Set.of();
    private long scannedNanos = Long.MIN_VALUE;
    private long groupedNanos = Long.MIN_VALUE;

    public PatternTracker(LockTracker tracker) {
        this.tracker = tracker;
    }

    /** Sets what the table of names says about keys. */
    public void declare(DeclaredKeys next) {
        detector.usePrefixes(next.prefixes());
        declared = next;
        activities.values().forEach(activity -> activity.declare(next));
        regroupings++;
    }

    public DeclaredKeys declared() {
        return declared;
    }

    /** Sets the tokens of the console's own locks. An operator's lease says nothing about the use of a key. */
    public void setOwnTokens(Set<Long> tokens) {
        ownTokens = tokens;
    }

    /** Returns how the keys are used that have this key's pattern and about its lease. */
    public Usage usageOf(Key key) {
        ObservedHolder holder = tracker.keys().holder(key);
        PatternUsage usage = of(key).usage();
        return holder == null || ownTokens.contains(holder.fencingToken())
                ? usage.commonest()
                : usage.withLease(TimeUnit.MILLISECONDS.toNanos(holder.leaseMillis()));
    }

    /** Returns the declared or inferred use of a key. This costs less than {@link #profileOf}. */
    public Optional<KeyUse> useOf(Key key) {
        return declared.of(key).use().or(() -> usageOf(key).use());
    }

    /** Returns what is normal for a key. */
    public KeyProfile profileOf(Key key) {
        PatternUsage usage = of(key).usage();
        return usage.profile(usageOf(key), usage.knownTimesOf(key), declared.of(key));
    }

    public KeyPattern patternOf(Key key) {
        return detector.of(key);
    }

    /** Returns the group under which all views list a key: its pattern, or {@link #OTHERS} if there is no room for that. */
    public KeyPattern groupOf(Key key) {
        KeyPattern pattern = detector.of(key);
        return activities.size() < MAX_PATTERNS || activities.containsKey(pattern) ? pattern : OTHERS;
    }

    /** Returns how often the keys were regrouped. A stored result of {@link #groupOf} is stale once this number changes. */
    public int regroupings() {
        return regroupings;
    }

    /** Returns the counters of a key's pattern, and creates them if necessary. */
    public PatternActivity of(Key key) {
        KeyPattern group = groupOf(key);
        PatternActivity known = activities.get(group);
        if (known == null) {
            known = new PatternActivity(group, key, tracker.coverage());
            known.declare(declared);
            activities.put(group, known);
        }
        return known;
    }

    /** Returns a view of the counters of all patterns, in no particular order. */
    public Collection<PatternActivity> all() {
        return Collections.unmodifiableCollection(activities.values());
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
            detector.granted(key, !hold.wasTried(), grant.atNanos());
            PatternActivity activity = of(key);
            activity.used(key, hold.client(), 1, grant.atNanos());
            activity.count(grant.atNanos(), counts -> {
                counts.granted(grant.leaseSeconds() * SECOND);
                if (grant.row() != MatrixRow.A4) {
                    counts.waited(0);
                }
            });
        }
    }

    @Override
    public void waitEnded(EndedSpan wait) {
        if (wait.end() != null) {
            wait.span().keys().forEach(key -> of(key).count(
                            wait.span().toNanos(), counts -> counts.waited(wait.lastedNanos())));
        }
    }

    /**
     * Counts an ended hold. Its duration is sampled only if the holder itself released, because only that shows how
     * long the work took.
     */
    @Override
    public void holdEnded(EndedSpan hold) {
        long atNanos = hold.span().toNanos();
        for (Key key : hold.span().keys()) {
            PatternActivity activity = of(key);
            activity.used(key, hold.client(), -1, atNanos);
            activity.noteEnded(hold.lastedNanos());
            if (hold.span().outcome() == LockSpan.SpanOutcome.EXPIRED) {
                activity.count(atNanos, counts -> counts.expired(hold.leaseNanos()));
            } else if (tracker.showsWork(hold)) {
                activity.count(atNanos, counts -> counts.released(hold.lastedNanos(), hold.leaseNanos()));
                activity.recordHold(hold.lastedNanos(), hold.leaseNanos(), atNanos);
            }
        }
    }

    @Override
    public void releasedLate(LateRelease release) {
        PatternActivity activity = of(release.key());
        activity.count(release.releasedNanos(), counts -> counts.releasedLate(release));
        activity.recordHold(release.workedNanos(), release.leaseNanos(), release.releasedNanos());
    }

    @Override
    public void heldChanged(Key key, int change) {
        of(key).changeHeld(change);
    }

    @Override
    public void keysReplaced() {
        activities.values().forEach(activity -> activity.changeHeld(-activity.held()));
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
        boolean isFull = activities.size() >= MAX_PATTERNS && nowNanos > groupedNanos + QUIET_NANOS;
        if (detector.version() != groupedVersion || isFull) {
            regroup(nowNanos);
        }
        if (tracker.keys().isRead() && tracker.keysLeftOut() == 0) {
            activities.values().forEach(activity -> activity.sampleHeld(nowNanos));
        }
    }

    private void regroup(long nowNanos) {
        groupedVersion = detector.version();
        groupedNanos = nowNanos;
        regroupings++;
        Map<KeyPattern, PatternActivity> before = activities;
        activities = new HashMap<>();
        if (before.size() >= MAX_PATTERNS) {
            before.values()
                    .removeIf(activity -> activity.held() == 0 && activity.lastUsedNanos() < nowNanos - QUIET_NANOS);
        }
        List<PatternActivity> merged = new ArrayList<>();
        before.forEach((pattern, history) -> {
            if (pattern.equals(OTHERS) || detector.isCurrent(pattern, history.example())) {
                activities.put(pattern, history);
            } else {
                merged.add(history);
            }
        });
        merged.forEach(history -> of(history.example()).merge(history, nowNanos));
        keysReplaced();
    }

    /**
     * Returns the statistics of the patterns that have held keys or were used within this window, in no particular
     * order.
     */
    public List<PatternSummary> summaries(TimeWindow window, long nowNanos) {
        findOldestGrants(nowNanos);
        return activities.values().stream()
                .filter(activity -> activity.held() > 0 || activity.lastUsedNanos() >= nowNanos - window.nanos())
                .map(history -> history.summary(window, nowNanos))
                .toList();
    }

    /** Visits all keys, and so runs only as often as needed to notice a hold before it outlasts a suggested lease. */
    private void findOldestGrants(long nowNanos) {
        long halfNanos = LeaseRules.MIN_SECONDS * SECOND / 2;
        if (nowNanos < scannedNanos + halfNanos) {
            return;
        }
        scannedNanos = nowNanos;
        Map<PatternActivity, Long> oldest = new HashMap<>();
        for (ReportedKey state : tracker.keys().all().values()) {
            ObservedHolder holder = state.holder();
            if (holder != null && nowNanos - holder.grantedNanos() >= halfNanos) {
                oldest.merge(of(state.key()), holder.grantedNanos(), Math::min);
            }
        }
        activities.values().forEach(activity -> activity.setOldestGrant(oldest.getOrDefault(activity, Long.MAX_VALUE)));
    }
}
