package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ReportedEvent;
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
    /** A request on which a user waits gives up sooner than this, and a standby's usually later. */
    private static final long STANDBY_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final long STUCK_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<Client, Attempts> turnedAway = new BoundedMap<>(MAX_CLIENTS, false);
    private final boolean wasGrantSeen;
    private long firstNanos = Long.MAX_VALUE;
    private long lastNanos = Long.MIN_VALUE;
    private long waitedNanos;
    private long timeouts;
    private long busy;
    private long refusedTries;
    private long polledNanos;
    private int peakWaiters;
    private boolean isPolled;
    private boolean hasVictims;

    private record Attempts(long count, long askedNanos, long firstNanos, long lastNanos) {}

    Demand(boolean wasGrantSeen) {
        this.wasGrantSeen = wasGrantSeen;
    }

    /** Returns whether so many tries within this time are polling, and not one round of a job or one retry. */
    static boolean isSteady(long tries, long spanNanos) {
        return tries >= STEADY_ATTEMPTS && spanNanos >= STEADY_NANOS;
    }

    void wanted(int waiters, long atNanos) {
        firstNanos = Math.min(firstNanos, atNanos);
        lastNanos = Math.max(lastNanos, atNanos);
        peakWaiters = Math.max(peakWaiters, waiters);
    }

    void waited(long nanos) {
        waitedNanos += nanos;
    }

    /** Counts the age of requests that began to wait before the observation did. */
    void hasWaitedAtLeast(long nanos) {
        waitedNanos = Math.max(waitedNanos, nanos);
    }

    void turnedAway(Client client, ReportedEvent answer, Item outcome) {
        long atNanos = answer.atNanos();
        wanted(0, atNanos);
        Attempts before = turnedAway.getOrDefault(
                client,
                new Attempts(0, atNanos - TimeUnit.MILLISECONDS.toNanos(answer.waitedMillis()), atNanos, atNanos));
        turnedAway.put(client, new Attempts(before.count() + 1, before.askedNanos(), before.firstNanos(), atNanos));
        timeouts += outcome == Item.TIMEOUTS ? 1 : 0;
        busy += outcome == Item.BUSY ? 1 : 0;
        if (outcome == Item.REFUSED_TRIES) {
            refusedTries++;
            polledNanos += atNanos - before.lastNanos();
            isPolled |= isSteady(before.count() + 1, atNanos - before.firstNanos());
        } else {
            hasVictims |= outcome == Item.BUSY || !isTimeoutOfStandby(answer, before);
        }
    }

    /**
     * A standby has one request at a time. A short wait may also be a request that gives up. It
     * counts as a standby's only if few clients ask, and the hold was seen to begin, so that they were never served.
     */
    private boolean isTimeoutOfStandby(ReportedEvent answer, Attempts before) {
        long waitNanos = TimeUnit.MILLISECONDS.toNanos(answer.waitedMillis());
        boolean overlaps = before.count() > 0 && answer.atNanos() - before.lastNanos() < waitNanos * 9 / 10;
        return (waitNanos >= STANDBY_NANOS || (wasGrantSeen && turnedAway.size() <= FEW)) && !overlaps;
    }

    /** Returns whether all who wanted the key have behaved as the standbys of a leader would. */
    boolean couldBeStandbys() {
        return !hasVictims && peakWaiters <= FEW;
    }

    /** Returns whether a few clients keep waiting or polling, as the standbys of a leader do. */
    public boolean isFromStandbys() {
        return (isPolled || waitedNanos >= STEADY_NANOS) && peakWaiters <= FEW;
    }

    /** Returns whether no request has failed and only a few have waited. */
    boolean isHarmless() {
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

    /** Returns when the client of a waiting request first asked during this hold. */
    public long firstAskedNanos(Wait wait) {
        Attempts earlier = turnedAway.get(wait.client());
        return Math.min(wait.sinceNanos(), earlier == null ? Long.MAX_VALUE : earlier.askedNanos());
    }

    public long firstNanos() {
        return firstNanos;
    }

    public long lastNanos() {
        return lastNanos;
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
