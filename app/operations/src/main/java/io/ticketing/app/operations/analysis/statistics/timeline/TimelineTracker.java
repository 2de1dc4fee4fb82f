package io.ticketing.app.operations.analysis.statistics.timeline;

import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.analysis.locks.EventListener;
import io.ticketing.app.operations.analysis.locks.LateRelease;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.ReleaseAfterForce;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a limited number of ended holds and waits of the whole server, and a separate list for the key or client whose
 * timeline is shown.
 */
public final class TimelineTracker implements EventListener {
    private static final int MAX_LATE_RELEASES = 20_000;
    private static final int MAX_HOLDS_OF_WORST = 200;

    private final int limit;
    private final int focusLimit;
    private final ArrayDeque<Entry> ended = new ArrayDeque<>();

    private final ArrayDeque<Entry> ofFocus = new ArrayDeque<>();
    private final Map<Long, Overrun> lateReleases = new BoundedMap<>(MAX_LATE_RELEASES, false);
    /** The longest wait for the key that is shown, followed by the holds during it. They outlast the limit of {@code ofFocus}. */
    private final List<Entry> worst = new ArrayList<>();

    private final ServerClock clock = new ServerClock();
    private final LockTracker tracker;
    private final PatternAccounts patterns;
    private Map<Key, KeyPattern> shownPatterns = Map.of();
    private int regroupings;
    private @Nullable Subject focus;
    private long leftOut;
    private long keptSinceNanos = Long.MIN_VALUE;
    private long focusKeptSinceNanos = Long.MIN_VALUE;

    private record Entry(LockSpan span, Client client) {}

    /** What the requests of one wait have in common, if its client has asked again after a failover or a restart. */
    private record Origin(List<Key> keys, String host, long sinceNanos) {
        static Origin of(LockSpan wait) {
            return new Origin(wait.keys(), ClientId.hostOf(wait.address()), wait.sinceNanos());
        }
    }

    /**
     * Creates an empty timeline.
     *
     * @param limit how many ended holds and waits are kept for the whole server
     * @param focusLimit how many are kept for the key or client that is shown, even after they have left the common
     *     list
     */
    public TimelineTracker(LockTracker tracker, PatternAccounts patterns, int limit, int focusLimit) {
        this.tracker = tracker;
        this.patterns = patterns;
        this.limit = limit;
        this.focusLimit = focusLimit;
    }

    @Override
    public void onEvent(ReportedEvent event) {
        clock.accept(event);
    }

    @Override
    public void newLeader(String node, long sinceNanos, boolean isFirst) {
        clock.reset();
    }

    @Override
    public void waitEnded(EndedSpan wait) {
        add(new Entry(wait.span(), wait.client()));
    }

    @Override
    public void holdEnded(EndedSpan hold) {
        add(new Entry(hold.span().withLeaseEnd(leaseEnd(hold)), hold.client()));
    }

    /**
     * Returns when the lease of an ended hold ran out, or would have. If a hold outlasted its lease during an outage, a
     * new leader may have extended the lease, and only an expiry shows when it ended.
     */
    private OptionalLong leaseEnd(EndedSpan hold) {
        LockSpan span = hold.span();
        OptionalLong requested =
                hold.leaseNanos() > 0 ? OptionalLong.of(span.fromNanos() + hold.leaseNanos()) : span.leaseEndsNanos();
        boolean isOutlasted = requested.isPresent() && requested.getAsLong() < span.toNanos();
        if (isOutlasted && !tracker.coverage().hasOutage(span.fromNanos(), span.toNanos())) {
            return requested;
        }
        if (span.outcome() == LockSpan.SpanOutcome.EXPIRED) {
            return OptionalLong.of(span.toNanos());
        }
        return isOutlasted ? OptionalLong.empty() : requested;
    }

    @Override
    public void releasedLate(LateRelease release) {
        LockSpan span = release.hold().span();
        lateReleases.put(span.fencingToken(), new Overrun(span.toNanos(), release.releasedNanos()));
    }

    @Override
    public void releasedAfterForce(ReleaseAfterForce release) {
        lateReleases.put(release.fencingToken(), new Overrun(release.forcedNanos(), release.releasedNanos()));
    }

    private record Overrun(long endedNanos, long releasedNanos) {}

    private void add(Entry entry) {
        ended.addLast(entry);
        if (ended.size() > limit) {
            keptSinceNanos = ended.removeFirst().span().toNanos();
            leftOut++;
        }
        if (focus != null && entry.span().belongsTo(focus)) {
            addToFocus(entry);
        }
    }

    private void addToFocus(Entry entry) {
        if (focus instanceof Subject.OfKey) {
            keepIfWorst(entry);
        }
        ofFocus.addLast(entry);
        if (ofFocus.size() > focusLimit) {
            focusKeptSinceNanos = ofFocus.removeFirst().span().toNanos();
        }
    }

    private void keepIfWorst(Entry entry) {
        LockSpan span = entry.span();
        LockSpan known = worst.isEmpty() ? null : worst.getFirst().span();
        if (span.kind() == LockSpan.Kind.HOLD) {
            if (known != null && span.fromNanos() < known.toNanos() && worst.size() <= MAX_HOLDS_OF_WORST) {
                worst.add(entry);
            }
        } else if (known == null
                || span.toNanos() - known.toNanos() > TimeWindow.HOUR.nanos()
                || span.toNanos() - span.sinceNanos() > known.toNanos() - known.sinceNanos()) {
            worst.clear();
            worst.add(entry);
            ofFocus.reversed().stream()
                    .limit(MAX_HOLDS_OF_WORST)
                    .takeWhile(earlier -> earlier.span().toNanos() > span.sinceNanos())
                    .filter(earlier -> earlier.span().kind() == LockSpan.Kind.HOLD)
                    .forEachOrdered(worst::add);
        }
    }

    /** Selects the key, owner id, connection or host whose timeline is shown. */
    public void focusOn(Optional<Subject> wanted) {
        if (!wanted.equals(Optional.ofNullable(focus))) {
            focus = wanted.orElse(null);
            ofFocus.clear();
            worst.clear();
            shownPatterns = Map.of();
            focusKeptSinceNanos = keptSinceNanos;
            wanted.ifPresent(this::readAgain);
        }
    }

    private void readAgain(Subject subject) {
        ended.stream().filter(entry -> entry.span().belongsTo(subject)).forEach(this::addToFocus);
    }

    /** Returns the holds and waits of the key or client that is shown, including those still in progress. */
    public TimelineSnapshot snapshot(long nowNanos) {
        if (focus == null) {
            return TimelineSnapshot.NONE;
        }
        Stream<Entry> evicted = worst.stream()
                .filter(entry -> entry.span().toNanos() < focusKeptSinceNanos)
                .sorted(Comparator.comparingLong(entry -> entry.span().toNanos()));
        List<Entry> entries = withoutOverlaps(Stream.concat(
                        Stream.concat(evicted, ofFocus.stream()).map(this::withLateRelease), lasting(focus, nowNanos))
                .toList());
        return new TimelineSnapshot(
                Optional.of(focus),
                entries.stream().map(Entry::span).toList(),
                byClient(entries),
                patternsOf(entries),
                focus instanceof Subject.OfKey(Key key) ? tracker.queues().unseen(key, nowNanos) : List.of(),
                tracker.coverage().gaps(),
                leftOut,
                Math.max(focusKeptSinceNanos, tracker.coverage().fromNanos(nowNanos)),
                nowNanos,
                clock.wallAt(nowNanos),
                clock.lastJump());
    }

    /**
     * Ends each interrupted wait no later than its repetition begins. Its end is only a guess, the start of the next
     * term, and a busy leader reports that start later than its first requests.
     */
    private static List<Entry> withoutOverlaps(List<Entry> entries) {
        Map<Origin, List<LockSpan>> repetitions = entries.stream()
                .map(Entry::span)
                .filter(span -> span.sinceNanos() < span.fromNanos())
                .collect(Collectors.groupingBy(Origin::of));
        return entries.stream().map(entry -> endedBefore(repetitions, entry)).toList();
    }

    private static Entry endedBefore(Map<Origin, List<LockSpan>> repetitions, Entry entry) {
        LockSpan span = entry.span();
        if (span.kind() != LockSpan.Kind.WAIT || span.outcome() != LockSpan.SpanOutcome.NOT_SEEN) {
            return entry;
        }
        long toNanos = repetitions.getOrDefault(Origin.of(span), List.of()).stream()
                .mapToLong(LockSpan::fromNanos)
                .filter(fromNanos -> fromNanos > span.fromNanos())
                .reduce(span.toNanos(), Math::min);
        return new Entry(span.endingAt(toNanos), entry.client());
    }

    /** Reuses the patterns of the previous snapshot, which had nearly the same keys. */
    private Map<Key, KeyPattern> patternsOf(List<Entry> entries) {
        Map<Key, KeyPattern> before = regroupings == patterns.regroupings() ? shownPatterns : Map.of();
        Map<Key, KeyPattern> next = new HashMap<>();
        for (Entry entry : entries) {
            for (Key key : entry.span().keys()) {
                KeyPattern known = before.get(key);
                next.put(key, known != null ? known : patterns.groupOf(key));
            }
        }
        regroupings = patterns.regroupings();
        shownPatterns = Collections.unmodifiableMap(next);
        return shownPatterns;
    }

    private static List<ClientSpans> byClient(List<Entry> entries) {
        Map<Client, List<LockSpan>> spans = new LinkedHashMap<>();
        for (Entry entry : entries) {
            spans.computeIfAbsent(entry.client().current(), _ -> new ArrayList<>())
                    .add(entry.span());
        }
        return spans.entrySet().stream()
                .map(each -> new ClientSpans(each.getKey().snapshot(), List.copyOf(each.getValue())))
                .toList();
    }

    private Entry withLateRelease(Entry entry) {
        LockSpan span = entry.span();
        Overrun late = span.kind() == LockSpan.Kind.HOLD ? lateReleases.get(span.fencingToken()) : null;
        return late != null && late.endedNanos() == span.toNanos()
                ? new Entry(span.releasedLateAt(late.releasedNanos()), entry.client())
                : entry;
    }

    private Stream<Entry> lasting(Subject subject, long nowNanos) {
        Stream<Entry> holds = tracker.holds().all().stream()
                .map(hold -> new Entry(
                        tracker.unseenEndOf(hold, nowNanos)
                                .map(end -> LockSpan.from(hold.grant(), end, LockSpan.SpanOutcome.NOT_SEEN, 0))
                                .orElseGet(() -> LockSpan.from(hold.grant(), nowNanos, LockSpan.SpanOutcome.LASTS, 0)),
                        hold.client()))
                .filter(entry -> entry.span().belongsTo(subject))
                .map(this::withReportedLease);
        Stream<Entry> waits = tracker.queues().all().stream()
                .map(wait -> new Entry(
                        tracker.unseenEndOf(wait, nowNanos)
                                .map(end -> LockSpan.from(wait, end, LockSpan.SpanOutcome.NOT_SEEN, 0))
                                .orElseGet(() -> LockSpan.from(wait, nowNanos, LockSpan.SpanOutcome.LASTS, 0)),
                        wait.client()))
                .filter(entry -> entry.span().belongsTo(subject));
        return Stream.concat(unseenHolds(subject, nowNanos), Stream.concat(holds, waits));
    }

    /** Prefers the end of the lease that the server reports for the key, because a new leader extends leases. */
    private Entry withReportedLease(Entry hold) {
        ObservedHolder holder = tracker.keys().holder(hold.span().keys().getFirst());
        return holder != null && holder.fencingToken() == hold.span().fencingToken()
                ? new Entry(hold.span().withLeaseEnd(OptionalLong.of(holder.leaseEndsNanos())), hold.client())
                : hold;
    }

    /** Returns the holds that began before events were observed. A grant of several keys appears once. */
    private Stream<Entry> unseenHolds(Subject subject, long nowNanos) {
        Map<Key, ReportedKey> keys = tracker.keys().all();
        Stream<ReportedKey> states = subject instanceof Subject.OfKey(Key key)
                ? Stream.ofNullable(keys.get(key))
                : keys.values().stream().filter(state -> state.setKeys().indexOf(state.key()) <= 0);
        long seenSinceNanos = tracker.coverage().unbrokenSinceNanos(nowNanos);
        return states.mapMulti((state, entries) -> {
            ObservedHolder holder = state.holder();
            if (holder != null
                    && holder.grantedNanos() < seenSinceNanos
                    && tracker.holds().get(holder.fencingToken()) == null) {
                LockSpan span = LockSpan.of(state, holder, nowNanos);
                if (span.belongsTo(subject)) {
                    entries.accept(new Entry(span, tracker.holds().clientOf(holder)));
                }
            }
        });
    }
}
