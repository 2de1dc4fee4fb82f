package io.ticketing.app.threshold;

/** A figure and how high it may be. What it is written as, {@link ThresholdReader} reads. Immutable. */
public sealed interface Threshold {
    /** As it is written, such as {@code waiters>10}. */
    String text();

    /** The time over which it counts; 0 where it is about one instant. */
    default long windowNanos() {
        return 0;
    }

    /** Whether it can only be judged while keys and events come. */
    default boolean needsTheLiveState() {
        return true;
    }

    /** More than this many wait for one key. */
    record Waiters(int limit) implements Threshold {
        @Override
        public String text() {
            return "waiters>" + limit;
        }
    }

    /** Somebody waits, or waited, longer than this for one key. */
    record WaitTime(long limitNanos) implements Threshold {
        @Override
        public String text() {
            return "wait>" + Durations.text(limitNanos);
        }
    }

    /**
     * Of all acquires that were answered within the window, more than this share were refused so. Fewer than {@value
     * #LEAST_ANSWERS} answers have no share.
     *
     * @param percent 0 to 100
     */
    record Share(RefusalKind refusal, double percent, long windowNanos) implements Threshold {
        /** One refusal of two answers says nothing. */
        public static final int LEAST_ANSWERS = 10;

        /** Where nothing else is asked for: a minute. */
        public static final long USUAL_WINDOW_NANOS = 60_000_000_000L;

        @Override
        public String text() {
            return refusal.text() + ">" + Durations.number(percent) + "%" + over(windowNanos, USUAL_WINDOW_NANOS);
        }
    }

    /** More refusals a second than this, on average over the window. */
    record Rate(RefusalKind refusal, double perSecond, long windowNanos) implements Threshold {
        /** Where nothing else is asked for: ten seconds. */
        public static final long USUAL_WINDOW_NANOS = 10_000_000_000L;

        @Override
        public String text() {
            return refusal.text() + ">" + Durations.number(perSecond) + "/s" + over(windowNanos, USUAL_WINDOW_NANOS);
        }
    }

    /** More leases than this ended within the window without a release. */
    record Expiries(int limit, long windowNanos) implements Threshold {
        @Override
        public String text() {
            return "expiries>" + limit + "/" + Durations.unitText(windowNanos);
        }
    }

    /** Another node took over more often than this within the window. */
    record LeaderChanges(int limit, long windowNanos) implements Threshold {
        @Override
        public String text() {
            return "leader-changes>" + limit + "/" + Durations.unitText(windowNanos);
        }

        @Override
        public boolean needsTheLiveState() {
            return false;
        }
    }

    /** A server, or a node of a cluster, is not seen: its connection is lost, silent, refused or was never made. */
    record NodeDown() implements Threshold {
        /** So long it may be unseen: a connection that is made anew is no node that is down. */
        public static final long GRACE_NANOS = 3_000_000_000L;

        @Override
        public String text() {
            return "node-down";
        }

        @Override
        public boolean needsTheLiveState() {
            return false;
        }
    }

    private static String over(long windowNanos, long usualNanos) {
        return windowNanos == usualNanos ? "" : " over " + Durations.text(windowNanos);
    }
}
