package io.ticketing.app.insight.timeline;

import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.locks.EndedSpan;
import io.ticketing.app.insight.locks.Hold;
import io.ticketing.app.insight.locks.LateRelease;
import io.ticketing.app.insight.locks.LockListener;
import io.ticketing.app.insight.locks.LockSpan;
import io.ticketing.app.insight.locks.LockTracker;
import io.ticketing.app.insight.locks.Wait;
import io.ticketing.app.state.BoundedMap;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a limited number of ended holds and waits of the whole server, and a separate list for the key or client whose
 * timeline is shown.
 */
public final class TimelineTracker implements LockListener {
    private static final int MAX_LATE_RELEASES = 20_000;

    private final int limit;
    private final int focusLimit;
    private final ArrayDeque<LockSpan> ended = new ArrayDeque<>();

    private final ArrayDeque<LockSpan> ofFocus = new ArrayDeque<>();
    private final Map<Long, LateRelease> lateReleases = new BoundedMap<>(MAX_LATE_RELEASES, false);
    private final ServerClock clock = new ServerClock();
    private final LockTracker tracker;
    private @Nullable Subject focus;
    private long leftOut;
    private long keptSinceNanos = Long.MIN_VALUE;
    private long focusKeptSinceNanos = Long.MIN_VALUE;

    /**
     * Creates an empty timeline.
     *
     * @param limit how many ended holds and waits are kept for the whole server
     * @param focusLimit how many are kept for the key or client that is shown, even after they have left the common
     *     list
     */
    public TimelineTracker(LockTracker tracker, int limit, int focusLimit) {
        this.tracker = tracker;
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
        add(wait.span());
    }

    @Override
    public void holdEnded(EndedSpan hold) {
        add(hold.span());
    }

    @Override
    public void releasedLate(LateRelease release) {
        lateReleases.put(release.fencingToken(), release);
    }

    private void add(LockSpan span) {
        ended.addLast(span);
        if (ended.size() > limit) {
            keptSinceNanos = ended.removeFirst().toNanos();
            leftOut++;
        }
        if (focus != null && span.belongsTo(focus)) {
            addToFocus(span);
        }
    }

    private void addToFocus(LockSpan span) {
        ofFocus.addLast(span);
        if (ofFocus.size() > focusLimit) {
            focusKeptSinceNanos = ofFocus.removeFirst().toNanos();
        }
    }

    /** Selects the key, owner id, connection or host whose timeline is shown. */
    public void focusOn(Optional<Subject> wanted) {
        if (!wanted.equals(Optional.ofNullable(focus))) {
            focus = wanted.orElse(null);
            ofFocus.clear();
            focusKeptSinceNanos = keptSinceNanos;
            wanted.ifPresent(this::readAgain);
        }
    }

    private void readAgain(Subject subject) {
        ended.stream().filter(span -> span.belongsTo(subject)).forEach(this::addToFocus);
    }

    /** Returns the holds and waits of the key or client that is shown, including those still in progress. */
    public TimelineSnapshot snapshot(long nowNanos) {
        if (focus == null) {
            return TimelineSnapshot.NONE;
        }
        return new TimelineSnapshot(
                Optional.of(focus),
                Stream.concat(ofFocus.stream().map(this::withLateRelease), lasting(focus, nowNanos))
                        .toList(),
                tracker.openWaits().unseen(focus, nowNanos),
                tracker.coverage().gaps(),
                leftOut,
                Math.max(focusKeptSinceNanos, tracker.coverage().fromNanos(nowNanos)),
                nowNanos,
                clock.wallAt(nowNanos),
                clock.lastJump());
    }

    private LockSpan withLateRelease(LockSpan span) {
        LateRelease late =
                span.outcome() == LockSpan.SpanOutcome.EXPIRED ? lateReleases.get(span.fencingToken()) : null;
        return late != null && late.endedNanos() == span.toNanos() ? span.releasedLateAt(late.releasedNanos()) : span;
    }

    private Stream<LockSpan> lasting(Subject subject, long nowNanos) {
        Stream<LockSpan> seen = Stream.concat(
                        tracker.holds().all().stream().map(Hold::grant),
                        tracker.queues().of(subject).stream().map(Wait::queued))
                .map(begin -> LockSpan.from(begin, nowNanos, LockSpan.SpanOutcome.LASTS, 0));
        return Stream.concat(unseenHolds(subject, nowNanos), seen).filter(span -> span.belongsTo(subject));
    }

    /** Returns the holds that began before events were observed. A grant of several keys appears once. */
    private Stream<LockSpan> unseenHolds(Subject subject, long nowNanos) {
        Map<Key, ReportedKey> keys = tracker.keys().all();
        Stream<ReportedKey> states = subject instanceof Subject.OfKey(Key key)
                ? Stream.ofNullable(keys.get(key))
                : keys.values().stream().filter(state -> state.setKeys().indexOf(state.key()) <= 0);
        long seenSinceNanos = tracker.coverage().unbrokenSinceNanos(nowNanos);
        return states.mapMulti((state, bars) -> {
            ObservedHolder holder = state.holder();
            if (holder != null
                    && holder.grantedNanos() < seenSinceNanos
                    && tracker.holds().get(holder.fencingToken()) == null) {
                bars.accept(LockSpan.of(state, holder, nowNanos));
            }
        });
    }
}
