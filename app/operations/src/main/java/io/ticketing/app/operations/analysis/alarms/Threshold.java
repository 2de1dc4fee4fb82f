package io.ticketing.app.operations.analysis.alarms;

import io.ticketing.app.operations.analysis.nodes.NodeAbsences;
import io.ticketing.app.operations.settings.AlarmSettings;

/** A measured quantity and its limit. {@link ThresholdParser} parses its text form. Instances are immutable. */
public sealed interface Threshold {
    /** Returns the text form, such as {@code waiters>10}. */
    default String text() {
        return switch (this) {
            case Waiters(int limit) -> "waiters>" + limit;
            case WaitTime(long limitNanos) -> "wait>" + ThresholdDurations.text(limitNanos);
            case Share(RefusalKind refusal, double percent, long _) ->
                refusal.text() + ">" + ThresholdDurations.number(percent) + "%" + over(Share.DEFAULT_WINDOW_NANOS);
            case Rate(RefusalKind refusal, double perSecond, long _) ->
                refusal.text() + ">" + ThresholdDurations.number(perSecond) + "/s" + over(Rate.DEFAULT_WINDOW_NANOS);
            case Expiries(int limit, long _) -> "expiries>" + limit + "/" + ThresholdDurations.unitText(windowNanos());
            case LeaderChanges(int limit, long _) ->
                "leader-changes>" + limit + "/" + ThresholdDurations.unitText(windowNanos());
            case NodeDown _ -> "node-down";
        };
    }

    /** Returns whether this equals a default threshold. The settings do not say who entered a threshold. */
    default boolean isDefault() {
        return AlarmSettings.DEFAULT.everywhere().contains(text());
    }

    /** Returns the length of the window over which the value is counted, or 0 if it is measured at one instant. */
    default long windowNanos() {
        return 0;
    }

    /** Returns whether the threshold can be evaluated only while keys and events are arriving. */
    default boolean needsTheLiveState() {
        return !(this instanceof LeaderChanges || this instanceof NodeDown);
    }

    /** Exceeded if one key has more than this many waiters. */
    record Waiters(int limit) implements Threshold {}

    /** Exceeded if a request waits, or has waited, longer than this for a key. */
    record WaitTime(long limitNanos) implements Threshold {}

    /**
     * Exceeded if more than this share of the acquires that were answered within the window got this kind of refusal.
     * The share is not computed for fewer than {@value #MIN_ANSWERS} replies.
     *
     * @param percent the limit, from 0 to 100
     */
    record Share(RefusalKind refusal, double percent, long windowNanos) implements Threshold {
        /** The minimum number of replies for a meaningful share. One refusal in two replies means nothing. */
        public static final int MIN_ANSWERS = 10;

        /** The default window, which is one minute. */
        public static final long DEFAULT_WINDOW_NANOS = 60_000_000_000L;
    }

    /** Exceeded if the average number of refusals per second over the window is higher than this. */
    record Rate(RefusalKind refusal, double perSecond, long windowNanos) implements Threshold {
        /** The default window, which is ten seconds. */
        public static final long DEFAULT_WINDOW_NANOS = 10_000_000_000L;
    }

    /** Exceeded if more than this many leases expired within the window. */
    record Expiries(int limit, long windowNanos) implements Threshold {}

    /** Exceeded if the leader changed more than this many times within the window. */
    record LeaderChanges(int limit, long windowNanos) implements Threshold {}

    /**
     * Exceeded if a server or a cluster node is unreachable: its connection is lost, silent or refused, or was never
     * established. It is reported only after {@link NodeAbsences#GRACE_NANOS}, so that a reconnect does not count.
     */
    record NodeDown() implements Threshold {}

    private String over(long usualNanos) {
        return windowNanos() == usualNanos ? "" : " over " + ThresholdDurations.text(windowNanos());
    }
}
