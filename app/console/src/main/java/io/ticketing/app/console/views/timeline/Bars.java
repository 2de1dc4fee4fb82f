package io.ticketing.app.console.views.timeline;

import io.ticketing.app.operations.analysis.locks.LockSpan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Computes the extent of holds and waits, which the timeline draws as bars. */
final class Bars {
    /** Sorts by start time. A hold comes before a wait that begins at the same instant. */
    static final Comparator<LockSpan> BY_START =
            Comparator.comparingLong(LockSpan::fromNanos).thenComparing(LockSpan::kind);

    private Bars() {}

    static boolean isHold(LockSpan bar) {
        return bar.kind() == LockSpan.Kind.HOLD;
    }

    static boolean isOpen(LockSpan bar) {
        return bar.outcome() == LockSpan.SpanOutcome.LASTS;
    }

    /** Returns whether both describe the same hold or wait, possibly at different times. */
    static boolean isSame(LockSpan one, LockSpan other) {
        return one.kind() == other.kind() && one.sequence() == other.sequence() && one.fromNanos() == other.fromNanos();
    }

    /** Returns when the hold or wait ended, or the current time if it is still in progress. */
    static long end(LockSpan bar, long nowNanos) {
        return isOpen(bar) ? nowNanos : bar.toNanos();
    }

    /** Returns the end of the bar including any work past the lease, which lasts until the late release. */
    static long endOfWork(LockSpan bar, long nowNanos) {
        return bar.lateReleaseNanos().orElse(end(bar, nowNanos));
    }

    /** Returns when the holder began to work without the lock. Use it only for a hold that was released late. */
    static long startOfOverrun(LockSpan hold) {
        return Math.min(hold.toNanos(), hold.leaseEndsNanos().orElse(hold.toNanos()));
    }

    /** Returns whether the lease ran out and the key was not released. */
    static boolean isExpired(LockSpan bar, long nowNanos) {
        return bar.outcome() == LockSpan.SpanOutcome.EXPIRED
                || (isOpen(bar) && bar.leaseEndsNanos().orElse(nowNanos) < nowNanos);
    }

    /** Returns whether the key was given back before the end of the lease. */
    static boolean isReleasedInTime(LockSpan bar) {
        return switch (bar.outcome()) {
            case RELEASED, FORCED, RELEASED_ELSEWHERE, RETURNED ->
                bar.lateReleaseNanos().isEmpty() || bar.leaseEndsNanos().orElse(Long.MIN_VALUE) > bar.toNanos();
            case LASTS, EXPIRED, GRANTED, TIMED_OUT, DROPPED, NOT_SEEN -> false;
        };
    }

    /** Returns the bars that overlap the time range, in their given order. */
    static List<LockSpan> within(List<LockSpan> bars, Span span, long nowNanos) {
        List<LockSpan> visible = new ArrayList<>();
        for (LockSpan bar : bars) {
            if (bar.fromNanos() <= span.endNanos() && endOfWork(bar, nowNanos) > span.beginNanos()) {
                visible.add(bar);
            }
        }
        return visible;
    }
}
