package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What one client has held in the last hour, by pattern. {@link Holdings} enters the holds that have ended, and the reader
 * adds those that go on. Times are from the local monotonic clock. This class is not thread-safe.
 */
public final class Habits {
    /** A shorter time has too few samples for a share. */
    private static final long MIN_OBSERVED_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final long fromNanos;
    private final long nowNanos;
    private final Coverage coverage;
    private final Map<KeyPattern, Habit> byPattern = new HashMap<>();
    private final Set<String> hosts = new HashSet<>();
    private long firstNanos = Long.MAX_VALUE;

    /** The client's use of one pattern. */
    public final class Habit {
        private final Key example;
        private final HeldMoments moments = new HeldMoments(nowNanos);
        private boolean hasPast;
        private long leaseNanos;
        private long heldNanos = Long.MIN_VALUE;
        private long runningSinceNanos = nowNanos;

        private Habit(Key example) {
            this.example = example;
        }

        void add(HeldMoments ended, long longestLeaseNanos, long lastHeldNanos) {
            hasPast = true;
            moments.addAll(ended);
            leaseNanos = Math.max(leaseNanos, longestLeaseNanos);
            heldNanos = Math.max(heldNanos, lastHeldNanos);
        }

        /** Adds a hold that goes on. */
        public void holdsSince(long nanos) {
            heldNanos = nowNanos;
            if (nanos < runningSinceNanos) {
                moments.add(nanos, runningSinceNanos);
                runningSinceNanos = nanos;
            }
        }

        public Key example() {
            return example;
        }

        /** Returns whether any hold or wait has ended. */
        public boolean hasPast() {
            return hasPast;
        }

        /** Returns the longest lease of the ended holds, or 0. */
        public long leaseNanos() {
            return leaseNanos;
        }

        /** Returns when a key was last held, or {@link Long#MIN_VALUE}. */
        public long heldNanos() {
            return heldNanos;
        }
    }

    Habits(long fromNanos, long nowNanos, Coverage coverage) {
        this.fromNanos = fromNanos;
        this.nowNanos = nowNanos;
        this.coverage = coverage;
    }

    /** Notes that a host of the client has used a key since this instant, and returns the habit of its pattern. */
    public Habit use(String host, KeyPattern pattern, Key key, long sinceNanos) {
        hosts.add(host);
        firstNanos = Math.min(firstNanos, sinceNanos);
        return byPattern.computeIfAbsent(pattern, _ -> new Habit(key));
    }

    public Map<KeyPattern, Habit> byPattern() {
        return Collections.unmodifiableMap(byPattern);
    }

    public Set<String> hosts() {
        return Collections.unmodifiableSet(hosts);
    }

    /** The time before a client's first request does not count, or one that has just started would look idle. */
    private long beginNanos() {
        return hosts.isEmpty() ? fromNanos : Math.clamp(firstNanos, fromNanos, nowNanos);
    }

    /** Returns for how long the client was observed. */
    public long observedNanos() {
        return coverage.observedNanos(beginNanos(), nowNanos);
    }

    /** Returns for which share of the observed time any key of these habits was held, unless that time is too short. */
    public OptionalDouble share(Collection<Habit> habits) {
        if (observedNanos() < MIN_OBSERVED_NANOS) {
            return OptionalDouble.empty();
        }
        HeldMoments any = new HeldMoments(nowNanos);
        habits.forEach(habit -> any.addAll(habit.moments));
        return OptionalDouble.of(any.share(beginNanos(), nowNanos, coverage.gaps()));
    }
}
