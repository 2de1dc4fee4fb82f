package io.ticketing.app;

import io.ticketing.observer.ObservedEvent.Kind;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes what a server tells of requests, one event after the other, at the instants of a clock that the test moves. */
public final class EventScript {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    /** Longer than a test takes. */
    private static final int WAIT_SECONDS = 600;

    private static final long WALL_MILLIS = 1_764_590_400_000L;

    private final List<ReportedEvent> pending = new ArrayList<>();
    private long sequence;
    private long setByMillis;
    private Optional<String> nextAddress = Optional.empty();
    /** Local monotonic instant of the next event. */
    public long now;

    public EventScript(long now) {
        this.now = now;
    }

    /** What happened since the last call. */
    public List<ReportedEvent> take() {
        List<ReportedEvent> taken = List.copyOf(pending);
        pending.clear();
        return taken;
    }

    public EventScript after(long nanos) {
        now += nanos;
        return this;
    }

    /** The server's wall clock is set by this much. */
    public EventScript setClock(long byMillis) {
        setByMillis += byMillis;
        return this;
    }

    /** The next event comes from this address instead of its owner's. */
    public EventScript from(String address) {
        nextAddress = Optional.of(address);
        return this;
    }

    public EventScript queued(long who, String... keys) {
        return add(Kind.QUEUED, MatrixRow.A4, null, who, 0, 0, 0, 0, keys);
    }

    /** At once. */
    public EventScript granted(long who, long token, String... keys) {
        return add(Kind.GRANTED, MatrixRow.A1, null, who, token, 0, 0, 0, keys);
    }

    /** An expired key, taken over in place. */
    public EventScript takenOver(long who, long token, long before, String... keys) {
        return add(Kind.GRANTED, MatrixRow.A2, null, who, token, before, 0, 0, keys);
    }

    /** From the queue. */
    public EventScript handed(MatrixRow cause, long who, long token, long before, long waitedMillis, String... keys) {
        return add(Kind.GRANTED, MatrixRow.A4, cause, who, token, before, waitedMillis, 0, keys);
    }

    public EventScript released(MatrixRow row, long who, long token, long heldMillis, String... keys) {
        return add(Kind.RELEASED, row, null, who, token, 0, 0, heldMillis, keys);
    }

    /** Nobody asked for it: the event has no connection. */
    public EventScript expired(long who, long token, long heldMillis, String... keys) {
        return add(Kind.EXPIRED, MatrixRow.EXPIRY, null, who, token, 0, 0, heldMillis, keys);
    }

    /** A release that is answered N. */
    public EventScript notCurrent(long who, long token, String... keys) {
        return add(Kind.NOT_CURRENT, MatrixRow.R4, null, who, token, 0, 0, 0, keys);
    }

    public EventScript timedOut(long who, long waitedMillis, String... keys) {
        MatrixRow row = waitedMillis == 0 ? MatrixRow.A3 : MatrixRow.A4;
        return add(Kind.TIMED_OUT, row, null, who, 0, 0, waitedMillis, 0, keys);
    }

    public EventScript busy(long who, String... keys) {
        return add(Kind.BUSY, MatrixRow.A5, null, who, 0, 0, 0, 0, keys);
    }

    public EventScript dropped(long who, long waitedMillis, String... keys) {
        return add(Kind.WAITER_DROPPED, MatrixRow.DISCONNECT, null, who, 0, 0, waitedMillis, 0, keys);
    }

    private EventScript add(
            Kind kind,
            MatrixRow row,
            @Nullable MatrixRow cause,
            long who,
            long token,
            long before,
            long waitedMillis,
            long heldMillis,
            String... keys) {
        boolean asked = kind != Kind.EXPIRED;
        sequence++;
        pending.add(new ReportedEvent(
                sequence,
                kind,
                row,
                cause,
                now,
                WALL_MILLIS + setByMillis + now / NANOS_PER_MILLI,
                Arrays.stream(keys).map(Key::of).toList(),
                who,
                token,
                before,
                asked ? connectionOf(who) : 0,
                asked ? nextAddress.orElse("10.0.3." + connectionOf(who) + ":4000") : "",
                WAIT_SECONDS,
                30,
                waitedMillis,
                heldMillis,
                kind == Kind.QUEUED ? 1 : 0,
                0,
                0,
                WireVersion.V0_3));
        nextAddress = Optional.empty();
        return this;
    }

    /** Owners 71 and 72 are of connection 7. */
    public static long connectionOf(long who) {
        return who < 10 ? who : who / 10;
    }
}
