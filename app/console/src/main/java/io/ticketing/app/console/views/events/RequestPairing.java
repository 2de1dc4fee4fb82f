package io.ticketing.app.console.views.events;

import io.ticketing.app.console.views.events.EventRow.Doubt;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.Outage;
import io.ticketing.app.operations.state.Tenure;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Joins the events of each request into one row. A request has up to three events: its arrival, its entry into a queue,
 * and its outcome.
 *
 * <p>An event joins a row only if both have the same {@link RequestIdentity} and their request ids or their times agree.
 * Otherwise the event gets a row of its own. A request whose outcome may have been missed is marked as unknown, and
 * never gets an outcome that no event has reported. This class is not thread-safe.
 */
final class RequestPairing {
    /** Beyond this many open requests, the oldest is marked as unknown. */
    static final int MAX_OPEN = 100_000;

    /** This many requests with an unknown outcome can still get their outcome from a later event. */
    static final int MAX_DOUBTED = 10_000;

    private static final int MAX_HOLDERS = 20_000;
    private static final int MAX_BY_HAND = 1_000;

    /** The times of two events are rounded separately, so equal times may differ by this much. */
    private static final long ROUNDING_MILLIS = 3;

    /** Each batch of events is dated by its own reading of the server's clocks, which may be off by this much. */
    private static final long TOLERANCE_MILLIS = 100;

    /** A server ends a wait on wire protocol 0.4 a little early, but never by more than this. */
    private static final long EARLY_TIMEOUT_MILLIS = 500;

    private static final long OVERDUE_SECONDS = 5;

    /** These two maps hold the rows without an outcome, oldest first: those that are not in a queue, and those that are. */
    private final Map<RequestIdentity, Deque<EventRow>> arrived = new HashMap<>();

    private final Map<RequestIdentity, Deque<EventRow>> queued = new HashMap<>();

    /** Each row of the two maps is in one of these two sets. */
    private final LinkedHashSet<EventRow> open = new LinkedHashSet<>();

    private final LinkedHashSet<EventRow> doubted = new LinkedHashSet<>();

    /** The addresses of holders by their fencing token, because the event of an expiry names no client. */
    private final LinkedHashMap<Long, String> holders = new LinkedHashMap<>();

    private final Map<List<Object>, EventRow> lastByHand = new BoundedMap<>(MAX_BY_HAND, true);

    private List<EventRow> changed = new ArrayList<>();
    private long firstNewPosition = Long.MAX_VALUE;

    /** Processes the next lines, and returns the rows that begin with one of them, oldest first. */
    List<EventRow> add(List<EventLine> lines, long firstPosition) {
        List<EventRow> added = new ArrayList<>();
        firstNewPosition = firstPosition;
        long position = firstPosition;
        for (EventLine line : lines) {
            if (!(line instanceof EventLine.OfEvent next && joins(next.event()))) {
                added.add(begin(position, line));
            }
            position++;
        }
        firstNewPosition = Long.MAX_VALUE;
        return added;
    }

    /** Returns the rows that have changed since they were returned by {@link #add} or by this method. */
    List<EventRow> takeChanged() {
        List<EventRow> taken = changed;
        changed = new ArrayList<>();
        return taken;
    }

    /** Returns whether a request is known to be waiting or in progress. */
    boolean hasOpen() {
        return !open.isEmpty();
    }

    private EventRow begin(long position, EventLine line) {
        EventRow row = new EventRow(position, line);
        switch (line) {
            case EventLine.OfEvent first -> follow(row, first.event());
            case EventLine.Gap _ -> missedEvents();
            case EventLine.Source _ -> forgetAll(Doubt.LEADER_CHANGE);
            case EventLine.OfOutage(Outage outage) -> interrupted(outage);
        }
        return row;
    }

    private boolean joins(ReportedEvent event) {
        if (RequestType.isArrival(event) || RequestType.of(event) == RequestType.NONE) {
            return false;
        }
        boolean endsWait = RequestType.wasQueued(event) && event.kind() != ObservedEvent.Kind.QUEUED;
        Deque<EventRow> candidates = (endsWait ? queued : arrived).get(RequestIdentity.of(event));
        EventRow row = candidates == null ? null : bestOf(candidates, event);
        if (row == null) {
            return false;
        }
        forget(row);
        row.add(event);
        follow(row, event);
        noteChange(row);
        return true;
    }

    /** Chooses among requests of one identity. Of those that fit equally well, the server answers the oldest first. */
    private @Nullable EventRow bestOf(Deque<EventRow> candidates, ReportedEvent event) {
        if (isRefusalOf(candidates.getLast().latest(), event)) {
            return candidates.getLast();
        }
        EventRow best = null;
        long leastMisfit = Long.MAX_VALUE;
        for (EventRow row : candidates) {
            long misfit = misfit(row, event);
            if (misfit == 0) {
                return row;
            }
            if (misfit < leastMisfit) {
                best = row;
                leastMisfit = misfit;
            }
        }
        return best;
    }

    /** An overloaded leader answers "busy" at once, ahead of the earlier requests that still wait for their commit. */
    private static boolean isRefusalOf(ReportedEvent request, ReportedEvent event) {
        return event.kind() == ObservedEvent.Kind.BUSY
                && event.sequence() == request.sequence() + 1
                && event.requestId() == request.requestId()
                && event.atNanos() == request.atNanos();
    }

    /**
     * Returns how badly the event fits the request: 0 for a perfect fit, and {@link Long#MAX_VALUE} if the event belongs
     * to another request. The server dates an event by its request's arrival plus the time that the request has waited.
     */
    private long misfit(EventRow row, ReportedEvent event) {
        ReportedEvent before = row.latest();
        if (before.requestId() != 0 && event.requestId() != 0) {
            if (before.requestId() != event.requestId()) {
                return Long.MAX_VALUE;
            }
            if (open.contains(row)) {
                return 0;
            }
        }
        // The wall clock may have been set in the meantime, and the monotonic instants include network delays.
        long byWall = event.wallMillis() - before.wallMillis();
        long byMonotonic = TimeUnit.NANOSECONDS.toMillis(event.atNanos() - before.atNanos());
        long errorMillis = Math.abs(byWall - event.waitedMillis());
        if (errorMillis > TOLERANCE_MILLIS) {
            errorMillis = Math.abs(byMonotonic - event.waitedMillis());
        }
        if (errorMillis > TOLERANCE_MILLIS) {
            return Long.MAX_VALUE;
        }
        boolean hadTimeLeft = event.kind() == ObservedEvent.Kind.TIMED_OUT
                && before.kind() == ObservedEvent.Kind.QUEUED
                && event.waitedMillis() + EARLY_TIMEOUT_MILLIS < TimeUnit.SECONDS.toMillis(before.waitSeconds());
        return Math.max(0, errorMillis - ROUNDING_MILLIS) + (hadTimeLeft ? TOLERANCE_MILLIS : 0);
    }

    /** Remembers what later events need to know about a row whose latest event this is. */
    private void follow(EventRow row, ReportedEvent event) {
        switch (event.kind()) {
            case ACQUIRE_REQUESTED, RELEASE_REQUESTED, QUEUED -> {
                awaitOutcome(row);
                noteRepetition(row, event);
            }
            case GRANTED -> {
                holders.put(event.fencingToken(), event.address());
                if (holders.size() > MAX_HOLDERS) {
                    holders.pollFirstEntry();
                }
            }
            case RELEASED -> row.setHolder(Objects.requireNonNullElse(holders.remove(event.fencingToken()), ""));
            case EXPIRED, GRANT_RETURNED -> {
                String holder = holders.remove(event.fencingToken());
                if (holder != null) {
                    row.setClient(holder);
                }
            }
            case TIMED_OUT, BUSY, NOT_CURRENT, WAITER_DROPPED -> {}
        }
    }

    /** Marks the earlier attempt of an acquire from a console, whose owner has the same lower half on every connection. */
    private void noteRepetition(EventRow row, ReportedEvent event) {
        if (RequestType.of(event) == RequestType.ACQUIRE && HandOwners.isByHand(event.owner())) {
            EventRow earlier =
                    lastByHand.put(List.of((int) event.owner(), event.keys(), ClientId.hostOf(event.address())), row);
            if (earlier != null && !earlier.equals(row) && earlier.outcome().isOpen()) {
                forget(earlier);
                earlier.setDoubt(Doubt.ASKED_AGAIN);
                noteChange(earlier);
            }
        }
    }

    private void awaitOutcome(EventRow row) {
        mapOf(row)
                .computeIfAbsent(RequestIdentity.of(row.latest()), _ -> new ArrayDeque<>(1))
                .add(row);
        open.add(row);
        if (open.size() > MAX_OPEN) {
            doubt(open.getFirst(), Doubt.NOT_FOLLOWED);
        }
    }

    private Map<RequestIdentity, Deque<EventRow>> mapOf(EventRow row) {
        return row.latest().kind() == ObservedEvent.Kind.QUEUED ? queued : arrived;
    }

    private void forget(EventRow row) {
        if (open.remove(row) || doubted.remove(row)) {
            mapOf(row).computeIfPresent(RequestIdentity.of(row.latest()), (_, rows) -> {
                rows.remove(row);
                return rows.isEmpty() ? null : rows;
            });
        }
    }

    /** Marks an open request as unknown. An event that fits the request can still bring its outcome. */
    private void doubt(EventRow row, Doubt reason) {
        open.remove(row);
        doubted.add(row);
        row.setDoubt(reason);
        noteChange(row);
        if (doubted.size() > MAX_DOUBTED) {
            forget(doubted.getFirst());
        }
    }

    private void doubtIf(Predicate<ReportedEvent> latest, Doubt reason) {
        open.stream().filter(row -> latest.test(row.latest())).toList().forEach(row -> doubt(row, reason));
    }

    private void noteChange(EventRow row) {
        if (row.position() < firstNewPosition) {
            changed.add(row);
        }
    }

    /** Marks all open requests as unknown, because their outcomes may be among events that were missed. */
    void missedEvents() {
        for (EventRow row : List.copyOf(open)) {
            doubt(row, Doubt.MISSED_EVENTS);
            // A client retries within milliseconds and with the same owner id, so the next reply may be for a retry.
            if (RequestType.isArrival(row.latest()) && row.latest().requestId() == 0) {
                forget(row);
            }
        }
    }

    /**
     * Handles an outage. A leader that steps down drops its waiters without an event. A lost connection changes nothing,
     * because the events continue where they ended, or after a gap.
     */
    private void interrupted(Outage outage) {
        switch (outage.kind()) {
            case RESTART -> forgetAll(Doubt.RESTART);
            case OTHER_SERVER -> forgetAll(Doubt.MISSED_EVENTS);
            case NO_LEADER, NO_MAJORITY -> doubtIf(_ -> true, Doubt.LEADER_CHANGE);
            // The console may notice a new leader only after that leader has queued its first requests.
            case NEW_LEADER ->
                doubtIf(
                        latest -> outage.wallMillis() == 0 || Tenure.beganAfter(outage.wallMillis(), latest),
                        Doubt.LEADER_CHANGE);
            case CONNECTION_LOST, CONNECTION_BACK, NO_HISTORY, NODE_RESTART -> {}
        }
    }

    /** Marks all open requests as unknown for good, because another process numbers its connections anew. */
    private void forgetAll(Doubt reason) {
        doubtIf(_ -> true, reason);
        doubted.clear();
        arrived.clear();
        queued.clear();
        if (reason != Doubt.LEADER_CHANGE) {
            holders.clear();
        }
    }

    /** Marks the requests as unknown whose outcome should have been reported well before this instant. */
    void doubtOverdue(long nowNanos) {
        doubtIf(
                latest ->
                        nowNanos - latest.atNanos() > TimeUnit.SECONDS.toNanos(latest.waitSeconds() + OVERDUE_SECONDS),
                Doubt.OVERDUE);
    }
}
