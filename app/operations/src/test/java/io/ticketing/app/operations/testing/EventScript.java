package io.ticketing.app.operations.testing;

import io.ticketing.observer.ObservedEvent.Kind;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Builds a sequence of server events for tests. The test sets the time of each event. */
public final class EventScript {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    /** Longer than any test runs, so that no wait times out by itself. */
    private static final int WAIT_SECONDS = 600;

    private static final long WALL_MILLIS = 1_764_590_400_000L;

    private final List<ReportedEvent> pending = new ArrayList<>();
    private long sequence;
    private long setByMillis;
    private Optional<String> nextAddress = Optional.empty();
    /** The local monotonic instant of the next event. */
    public long now;

    /** Gives the client address of a connection number. */
    public LongFunction<String> addresses = connection -> "10.0.3." + connection + ":4000";

    public WireVersion wire = WireVersion.V0_3;

    public int leaseSeconds = 30;

    public EventScript(long now) {
        this.now = now;
    }

    /** Returns the events that were added since the last call. */
    public List<ReportedEvent> take() {
        List<ReportedEvent> taken = List.copyOf(pending);
        pending.clear();
        return taken;
    }

    public EventScript after(long nanos) {
        now += nanos;
        return this;
    }

    /** Makes the server's wall clock jump by this much. */
    public EventScript setClock(long byMillis) {
        setByMillis += byMillis;
        return this;
    }

    /** Gives the next event this address instead of its owner's default address. */
    public EventScript from(String address) {
        nextAddress = Optional.of(address);
        return this;
    }

    public EventScript queued(long who, String... keys) {
        return add(Kind.QUEUED, MatrixRow.A4, null, who, 0, 0, 0, 0, keys);
    }

    /** Adds the request of an acquire that is not willing to wait. */
    public EventScript tried(long who, String... keys) {
        return add(Kind.ACQUIRE_REQUESTED, null, null, who, 0, 0, 0, 0, keys);
    }

    /** Adds an immediate grant of a free key (locking rule A1). */
    public EventScript granted(long who, long token, String... keys) {
        return add(Kind.GRANTED, MatrixRow.A1, null, who, token, 0, 0, 0, keys);
    }

    /** Adds a grant that takes over a key whose lease has expired (locking rule A2). */
    public EventScript takenOver(long who, long token, long before, String... keys) {
        return add(Kind.GRANTED, MatrixRow.A2, null, who, token, before, 0, 0, keys);
    }

    /** Adds a grant to a waiter from the queue (locking rule A4). */
    public EventScript handed(MatrixRow cause, long who, long token, long before, long waitedMillis, String... keys) {
        return add(Kind.GRANTED, MatrixRow.A4, cause, who, token, before, waitedMillis, 0, keys);
    }

    public EventScript released(MatrixRow row, long who, long token, long heldMillis, String... keys) {
        return add(Kind.RELEASED, row, null, who, token, 0, 0, heldMillis, keys);
    }

    public EventScript releaseRequested(long who, long token, String... keys) {
        return add(Kind.RELEASE_REQUESTED, null, null, who, token, 0, 0, 0, keys);
    }

    /** Adds an expiry. No client requested it, so the event has no connection. */
    public EventScript expired(long who, long token, long heldMillis, String... keys) {
        return add(Kind.EXPIRED, MatrixRow.EXPIRY, null, who, token, 0, 0, heldMillis, keys);
    }

    /** Adds a release whose fencing token is not the current one (locking rule R4). */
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
            @Nullable MatrixRow row,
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
                asked ? nextAddress.orElse(addresses.apply(connectionOf(who))) : "",
                kind == Kind.ACQUIRE_REQUESTED ? 0 : WAIT_SECONDS,
                leaseSeconds,
                waitedMillis,
                heldMillis,
                kind == Kind.QUEUED ? 1 : 0,
                0,
                0,
                wire));
        nextAddress = Optional.empty();
        return this;
    }

    /** Derives a connection number from an owner. For example, owners 71 and 72 share connection 7. */
    public static long connectionOf(long who) {
        return who < 10 ? who : who / 10;
    }
}
