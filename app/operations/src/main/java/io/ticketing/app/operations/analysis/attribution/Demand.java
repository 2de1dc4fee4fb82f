package io.ticketing.app.operations.analysis.attribution;

import io.ticketing.app.operations.analysis.account.Item;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.platform.BoundedMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** How other clients have asked for a key during one hold. Times are from the local monotonic clock. */
public final class Demand {
    /** Up to this many clients may be the standbys of a leader, or the instances that wait for a migration. */
    public static final int FEW = 10;

    private static final int MAX_CLIENTS = 200;
    private static final int STEADY_ATTEMPTS = 3;
    private static final long STEADY_NANOS = TimeUnit.SECONDS.toNanos(7);
    private static final long STUCK_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<Client, Attempts> turnedAway = new BoundedMap<>(MAX_CLIENTS, false);
    private long firstNanos = Long.MAX_VALUE;
    private long lastNanos = Long.MIN_VALUE;
    private long waitedNanos;
    private long timeouts;
    private long busy;
    private long refusedTries;
    private long polledNanos;
    private int peakWaiters;
    private boolean isPolled;

    private record Attempts(long count, long firstNanos, long lastNanos) {}

    void wanted(int waiters, long atNanos) {
        firstNanos = Math.min(firstNanos, atNanos);
        lastNanos = Math.max(lastNanos, atNanos);
        peakWaiters = Math.max(peakWaiters, waiters);
    }

    void waited(long nanos) {
        waitedNanos += nanos;
    }

    void turnedAway(Client client, Item outcome, long atNanos) {
        wanted(0, atNanos);
        Attempts before = turnedAway.getOrDefault(client, new Attempts(0, atNanos, atNanos));
        turnedAway.put(client, new Attempts(before.count() + 1, before.firstNanos(), atNanos));
        timeouts += outcome == Item.TIMEOUTS ? 1 : 0;
        busy += outcome == Item.BUSY ? 1 : 0;
        if (outcome == Item.REFUSED_TRIES) {
            refusedTries++;
            polledNanos += atNanos - before.lastNanos();
            isPolled |= before.count() + 1 >= STEADY_ATTEMPTS && atNanos - before.firstNanos() >= STEADY_NANOS;
        }
    }

    /** Returns whether a few clients keep waiting or polling, as the standbys of a leader do. */
    public boolean isFromStandbys() {
        return (isPolled || waitedNanos >= STEADY_NANOS) && peakWaiters <= FEW;
    }

    /** Returns whether no request has failed and only a few have waited. */
    public boolean isHarmless() {
        return failures() == 0 && peakWaiters <= FEW;
    }

    /** Returns whether requests have waited for about a minute each, which a check for a duplicate would not do. */
    public boolean isStuck() {
        return hasQueued() && waitedNanos / (peakWaiters + timeouts) >= STUCK_NANOS;
    }

    /** Returns whether a request has queued, as opposed to trying without waiting. */
    public boolean hasQueued() {
        return peakWaiters > 0;
    }

    /** Returns the clients that have timed out or been refused since this instant, up to {@value #MAX_CLIENTS}. */
    public Stream<Client> turnedAwaySince(long nanos) {
        return turnedAway.entrySet().stream()
                .filter(each -> each.getValue().lastNanos() >= nanos)
                .map(each -> each.getKey().current());
    }

    public long firstNanos() {
        return firstNanos;
    }

    public long lastNanos() {
        return lastNanos;
    }

    /** Returns the time that all requests together have spent in the key's queue. */
    long waitedNanos() {
        return waitedNanos;
    }

    /** Returns the time that clients have spent between tries without waiting. */
    public long polledNanos() {
        return polledNanos;
    }

    public long timeouts() {
        return timeouts;
    }

    public long failures() {
        return timeouts + busy;
    }

    public long refusedTries() {
        return refusedTries;
    }
}
