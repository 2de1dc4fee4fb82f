package io.ticketing.app.operations.analysis.periods;

import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sums up what a monitor's account books, by the minutes of the server's wall clock. All monitors have the same minutes, so
 * one can go on exactly where another has stopped. Times are from the local monotonic clock. This class is not thread-safe.
 */
public final class Minutes {
    private static final long MINUTE_MILLIS = TimeUnit.MINUTES.toMillis(1);
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** A monitor reads about an hour of history before it writes. */
    private static final int MAX_MINUTES = 70;

    /** Running waits are booked once a second, and taken back if their end was already on its way. */
    private static final long SETTLED_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final NavigableMap<Long, Step> byStart = new TreeMap<>();
    private @Nullable ClockMapping clock;
    private long observedUntilNanos = Long.MIN_VALUE;

    /** Sets the server's clock. Nothing is summed up until this is called, so that a reader saves the work. */
    public void follow(ClockMapping serversClock) {
        clock = serversClock;
    }

    /** Returns whether it is worth booking this item. */
    public boolean takes(Item item) {
        return clock != null && Sums.keeps(item);
    }

    /** Books an item that is {@linkplain #takes taken}. The host is null if the amount belongs to none. */
    public void add(Item item, double amount, List<KeyPattern> patterns, @Nullable String host, long atNanos) {
        Step minute = at(atNanos);
        for (KeyPattern pattern : patterns) {
            minute.patterns.of(pattern.text()).add(item, amount);
        }
        if (host != null) {
            minute.hosts.of(host).add(item, amount);
        }
    }

    /** Books an amount for each nanosecond of a period. One that runs backwards takes back what was booked for it. */
    public void spread(
            Item item, double amount, List<KeyPattern> patterns, @Nullable String host, long fromNanos, long toNanos) {
        double signed = toNanos < fromNanos ? -amount : amount;
        forEachMinute(
                Math.min(fromNanos, toNanos),
                Math.max(fromNanos, toNanos),
                (beginNanos, endNanos) -> add(item, signed * (endNanos - beginNanos), patterns, host, beginNanos));
    }

    /** Books the time that has been observed since the last call. */
    public void observe(Coverage coverage, long nowNanos) {
        long fromNanos = Math.max(observedUntilNanos, coverage.fromNanos(nowNanos));
        observedUntilNanos = Math.max(observedUntilNanos, coverage.toNanos(nowNanos));
        if (clock != null) {
            forEachMinute(fromNanos, observedUntilNanos, (beginNanos, endNanos) -> {
                long nanos = coverage.observedNanos(beginNanos, endNanos);
                if (nanos > 0) {
                    at(beginNanos).observedNanos += nanos;
                }
            });
        }
    }

    /** Notes that a pattern has become part of another, which then gets its earlier sums too. */
    public void merge(KeyPattern narrow, KeyPattern wide, long nowNanos) {
        // A pattern is also given up when its prefix leaves the table of names, and its keys then go several ways.
        if (clock != null && !wide.equals(narrow) && wide.matches(narrow.text())) {
            at(nowNanos).merge(narrow.text(), wide.text());
        }
    }

    private interface Overlap {
        void accept(long beginNanos, long endNanos);
    }

    private void forEachMinute(long fromNanos, long toNanos, Overlap overlap) {
        long atNanos = Math.max(fromNanos, toNanos - (MAX_MINUTES - 1) * MINUTE_NANOS);
        while (atNanos < toNanos) {
            long endNanos = Math.min(toNanos, atNanos + MINUTE_NANOS - nanosIntoMinute(atNanos));
            overlap.accept(atNanos, endNanos);
            atNanos = endNanos;
        }
    }

    /** The mapping rounds to milliseconds, which would move the end of a minute. */
    private long nanosIntoMinute(long nanos) {
        ClockMapping known = Objects.requireNonNull(clock);
        long atMappingNanos = TimeUnit.MILLISECONDS.toNanos(Math.floorMod(known.nowWallMillis(), MINUTE_MILLIS));
        return Math.floorMod(nanos - known.nowNanos() + atMappingNanos, MINUTE_NANOS);
    }

    private long startOf(long nanos) {
        long roughMillis = Objects.requireNonNull(clock).wallMillisAt(nanos - nanosIntoMinute(nanos));
        return Math.round(roughMillis / (double) MINUTE_MILLIS) * MINUTE_MILLIS;
    }

    private Step at(long nanos) {
        long startMillis = startOf(nanos);
        Step minute = byStart.get(startMillis);
        if (minute == null) {
            minute = new Step();
            minute.untilMillis = startMillis + MINUTE_MILLIS;
            byStart.put(startMillis, minute);
            if (byStart.size() > MAX_MINUTES) {
                byStart.pollFirstEntry();
            }
        }
        return minute;
    }

    /** Returns the end of the minute that is being observed. Call it only after a minute has ended. */
    long runningUntilMillis() {
        return startOf(observedUntilNanos) + MINUTE_MILLIS;
    }

    /** Removes and returns the minutes that are over and have been observed to their end, by their start. */
    NavigableMap<Long, Step> takeEnded() {
        if (clock == null || observedUntilNanos == Long.MIN_VALUE) {
            return new TreeMap<>();
        }
        NavigableMap<Long, Step> ended = byStart.headMap(startOf(observedUntilNanos - SETTLED_NANOS), false);
        NavigableMap<Long, Step> taken = new TreeMap<>(ended);
        ended.clear();
        return taken;
    }
}
