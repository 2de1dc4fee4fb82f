package io.ticketing.app.console.views.events;

import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.observer.ObservedEvent.Kind;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.proto.Event;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Writes the events of requests as a server reports them: an arrival, perhaps an entry into a queue, and an outcome. */
final class RequestScript {
    static final long WALL_MILLIS = 1_764_590_400_000L;

    private final List<EventLine> lines = new ArrayList<>();
    private long sequence;
    private long nowMillis;
    private long wallOffsetMillis;

    /** One request. Its methods add its events at the script's current time. */
    final class Request {
        private final long connection;
        private final long owner;
        private final List<Key> keys;
        private final long arrivedMillis = nowMillis;
        private long requestId;
        private int waitSeconds = 10;

        private Request(long connection, long owner, String... keys) {
            this.connection = connection;
            this.owner = owner;
            this.keys = Arrays.stream(keys).map(Key::of).toList();
        }

        /** Makes this a request of wire protocol 0.4. */
        Request withId(long id) {
            requestId = id;
            return this;
        }

        Request waitingUpTo(int seconds) {
            waitSeconds = seconds;
            return this;
        }

        Request arrives() {
            return add(Kind.ACQUIRE_REQUESTED, null, 0, 0);
        }

        Request queues() {
            return add(Kind.QUEUED, MatrixRow.A4, 0, 0);
        }

        Request isGranted(long token) {
            return add(Kind.GRANTED, MatrixRow.A1, token, 0);
        }

        Request isHanded(long token) {
            return add(Kind.GRANTED, MatrixRow.A4, token, nowMillis - arrivedMillis);
        }

        Request timesOut() {
            return add(Kind.TIMED_OUT, MatrixRow.A4, 0, nowMillis - arrivedMillis);
        }

        Request isRefused() {
            return add(Kind.TIMED_OUT, MatrixRow.A3, 0, 0);
        }

        Request isBusy() {
            return add(Kind.BUSY, MatrixRow.A5, 0, 0);
        }

        Request disconnects() {
            return add(Kind.WAITER_DROPPED, MatrixRow.DISCONNECT, 0, nowMillis - arrivedMillis);
        }

        Request asksToRelease(long token) {
            return add(Kind.RELEASE_REQUESTED, null, token, 0);
        }

        Request releases(long token) {
            return add(Kind.RELEASED, MatrixRow.R2, token, 0);
        }

        Request isNotHeld(long token) {
            return add(Kind.NOT_CURRENT, MatrixRow.R4, token, 0);
        }

        Request expires(long token) {
            return add(Kind.EXPIRED, MatrixRow.EXPIRY, token, 0);
        }

        private Request add(Kind kind, @Nullable MatrixRow row, long token, long waitedMillis) {
            boolean hasClient = kind != Kind.EXPIRED;
            ReportedEvent event = new ReportedEvent(
                    ++sequence,
                    kind,
                    row,
                    null,
                    nowNanos(),
                    WALL_MILLIS + wallOffsetMillis + nowMillis,
                    keys,
                    kind == Kind.RELEASE_REQUESTED || kind == Kind.NOT_CURRENT ? 0 : owner,
                    token,
                    0,
                    hasClient ? connection : 0,
                    hasClient ? "10.0.3." + connection + ":4000" : "",
                    kind == Kind.ACQUIRE_REQUESTED || kind == Kind.QUEUED ? waitSeconds : 0,
                    30,
                    waitedMillis,
                    kind == Kind.RELEASED || kind == Kind.EXPIRED ? 1_500 : 0,
                    0,
                    0,
                    0,
                    requestId == 0 ? WireVersion.V0_3 : WireVersion.V0_4,
                    requestId,
                    "",
                    false,
                    Event.getDefaultInstance());
            lines.add(new EventLine.OfEvent(event, "n0"));
            return this;
        }
    }

    /** Begins a request now, without adding an event. */
    Request request(long connection, long owner, String... keys) {
        return new Request(connection, owner, keys);
    }

    long nowNanos() {
        return TimeUnit.MILLISECONDS.toNanos(nowMillis);
    }

    RequestScript after(long millis) {
        nowMillis += millis;
        return this;
    }

    void setWallClockForward(long millis) {
        wallOffsetMillis += millis;
    }

    void mark(EventLine marker) {
        lines.add(marker);
    }

    /** Replaces the events that the action adds with a gap. */
    void miss(Runnable action) {
        int seen = lines.size();
        action.run();
        List<EventLine> missed = lines.subList(seen, lines.size());
        EventLine gap = new EventLine.Gap(missed.size(), WALL_MILLIS + nowMillis);
        missed.clear();
        lines.add(gap);
    }

    /** Returns the lines that were added since the last call. */
    List<EventLine> take() {
        List<EventLine> taken = List.copyOf(lines);
        lines.clear();
        return taken;
    }

    /** Returns the events that were added since the last call. There must be no marker among them. */
    List<ReportedEvent> takeEvents() {
        return take().stream().map(line -> ((EventLine.OfEvent) line).event()).toList();
    }

    /** Describes each row by its outcome and the sequence numbers of its events, as in "GRANTED [1, 2]". */
    static List<String> described(List<EventRow> rows) {
        return rows.stream()
                .map(row -> row.isMarker()
                        ? "marker"
                        : row.outcome() + " "
                                + row.events().stream()
                                        .map(ReportedEvent::sequence)
                                        .toList())
                .toList();
    }
}
