package io.ticketing.app.operations.testing;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Simulates holders and queues for a test, and reports them both as events and as key states. */
public final class ScriptedLocks {
    private static final long MILLI = 1_000_000L;
    private static final int LEASE_SECONDS = 600;
    private static final long LEASE_MILLIS = LEASE_SECONDS * 1_000L;

    public final EventScript script;
    private final Map<String, ObservedHolder> holders = new HashMap<>();
    private final Map<String, List<ObservedWaiter>> queues = new LinkedHashMap<>();
    private long token = 5_000;

    public ScriptedLocks(long nowNanos) {
        script = new EventScript(nowNanos);
        script.leaseSeconds = LEASE_SECONDS;
    }

    public ScriptedLocks after(long seconds) {
        script.after(seconds * Observed.SECOND);
        return this;
    }

    public ScriptedLocks hold(long who, String key) {
        script.granted(who, ++token, key);
        return grant(who, key);
    }

    public ScriptedLocks queue(long who, String... keys) {
        script.queued(who, keys);
        for (String key : keys) {
            queueOf(key)
                    .add(new ObservedWaiter(
                            who,
                            EventScript.connectionOf(who),
                            address(who),
                            script.now,
                            script.now + LEASE_MILLIS * MILLI,
                            LEASE_MILLIS,
                            List.of(),
                            WireVersion.V0_3));
        }
        return this;
    }

    /** Times out the first waiter in the key's queue. */
    public ScriptedLocks timeOut(String key) {
        ObservedWaiter head = queueOf(key).removeFirst();
        script.timedOut(head.owner(), millisSince(head.queuedNanos()), key);
        return this;
    }

    /** Releases the key, and grants it to the first waiter if there is one. */
    public ScriptedLocks release(String key) {
        ObservedHolder holder = Objects.requireNonNull(holders.remove(key));
        script.released(
                queueOf(key).isEmpty() ? MatrixRow.R2 : MatrixRow.R1,
                holder.owner(),
                holder.fencingToken(),
                millisSince(holder.grantedNanos()),
                key);
        if (queueOf(key).isEmpty()) {
            queues.remove(key);
            return this;
        }
        ObservedWaiter head = queueOf(key).removeFirst();
        script.handed(MatrixRow.R1, head.owner(), ++token, holder.fencingToken(), millisSince(head.queuedNanos()), key);
        return grant(head.owner(), key);
    }

    public ScriptedLocks releaseFrom(String address, String key) {
        script.from(address);
        return release(key);
    }

    /** Closes the connection of the key's holder. */
    public ScriptedLocks disconnect(String key) {
        holders.computeIfPresent(key, (_, was) -> holder(was.fencingToken(), was.owner(), 0, was.grantedNanos()));
        return this;
    }

    /** Removes the connection and address from all holders, as a new leader would report them. */
    public ScriptedLocks inherit() {
        holders.replaceAll((_, was) -> new ObservedHolder(
                was.fencingToken(),
                was.owner(),
                0,
                "",
                was.leaseMillis(),
                was.leaseEndsNanos(),
                was.grantedNanos(),
                was.wire()));
        return this;
    }

    public ReportedKey[] keys() {
        return queues.keySet().stream().map(this::state).toArray(ReportedKey[]::new);
    }

    private ReportedKey state(String key) {
        List<ObservedWaiter> queue = List.copyOf(queueOf(key));
        return new ReportedKey(
                Key.of(key),
                holders.containsKey(key) ? ObservedKey.Holding.HELD : ObservedKey.Holding.FREE,
                holders.get(key),
                queue.size(),
                queue.isEmpty() ? 0 : queue.getFirst().queuedNanos(),
                script.now,
                MatrixRow.A4,
                queue,
                List.of());
    }

    private ScriptedLocks grant(long who, String key) {
        queues.putIfAbsent(key, new ArrayList<>());
        holders.put(key, holder(token, who, EventScript.connectionOf(who), script.now));
        return this;
    }

    private static ObservedHolder holder(long token, long who, long connection, long grantedNanos) {
        return new ObservedHolder(
                token,
                who,
                connection,
                address(who),
                LEASE_MILLIS,
                grantedNanos + LEASE_MILLIS * MILLI,
                grantedNanos,
                WireVersion.V0_3);
    }

    private List<ObservedWaiter> queueOf(String key) {
        return queues.computeIfAbsent(key, _ -> new ArrayList<>());
    }

    private long millisSince(long nanos) {
        return (script.now - nanos) / MILLI;
    }

    private static String address(long who) {
        return "10.0.3." + EventScript.connectionOf(who) + ":4000";
    }
}
